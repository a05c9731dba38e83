package shop;

import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.spring.support.DefaultRocketMQListenerContainer;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.stereotype.Component;

/** Makes the starter's producer and listeners look for a new master every second, instead of every 30 s. */
@Component
public class RouteRefresh implements BeanPostProcessor {
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Object client = bean instanceof DefaultRocketMQListenerContainer container ? container.getConsumer() : bean;
    if (client instanceof ClientConfig config) config.setPollNameServerInterval(1000);
    return bean;
  }
}
