import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.util.Base64;
import java.util.List;
import org.apache.rocketmq.tools.command.MQAdminStartup;

/**
 * Calls the main method of mqadmin for each line of standard input, because a JVM for each command costs ten times as much.
 * Answers each line with the command's standard output and standard error, in Base64 and separated by a space.
 */
public class MqadminLoop {
    public static void main(String[] unused) throws Exception {
        PrintStream answers = System.out;
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = lines.readLine()) != null; ) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            ByteArrayOutputStream err = new ByteArrayOutputStream();
            System.setOut(new PrintStream(out, true));
            System.setErr(new PrintStream(err, true));
            MQAdminStartup.main(line.split(" "));
            reset();
            Base64.Encoder encoder = Base64.getEncoder();
            answers.println("answer " + encoder.encodeToString(out.toByteArray()) + " " + encoder.encodeToString(err.toByteArray()));
        }
        System.exit(0);
    }

    /** Resets the global state that mqadmin keeps between calls: the value of -n, and its subcommands with their clients. */
    private static void reset() throws Exception {
        System.clearProperty("rocketmq.namesrv.addr");
        for (Field field : MQAdminStartup.class.getDeclaredFields()) {
            field.setAccessible(true);
            if (field.getType() == List.class) ((List<?>) field.get(null)).clear();
        }
    }
}
