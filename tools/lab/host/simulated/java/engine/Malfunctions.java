package switchlab.engine;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import java.util.HashMap;
import java.util.Map;

/** The effects of a machine's disk and clock faults, by the names that the table of faults uses. */
final class Malfunctions {
  private final Map<String, Long> values = new HashMap<>();

  void replaceBy(JSONArray effects) {
    values.clear();
    for (int i = 0; i < effects.size(); i++) {
      JSONObject one = effects.getJSONObject(i);
      values.merge(one.getString("effect"), one.getLongValue("value"), Math::max);
    }
  }

  /** Returns 0 if no fault has this effect. */
  long valueOf(String effect) {
    return values.isEmpty() ? 0 : values.getOrDefault(effect, 0L);
  }
}
