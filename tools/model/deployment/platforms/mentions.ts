// Recognizes text that mentions a RocketMQ server, in any file format. The result only decides whether a file that no
// reader can parse is relevant. No settings are derived from such text.
import { isRocketMqImage, isToolImage } from './image.ts';

const program = /\bmq(broker|brokercontainer|namesrv|controller|proxy)\b|\b(Broker|Namesrv|Controller|Proxy)Startup\b/;
const deploys = /(?<![\w-])(image|FROM|chart|repository|helm|docker|podman|nerdctl|kubectl)\b/;
const setting = /\b(broker(Name|ClusterName|IP1|Role)|(controllerDLeger|dLeger)(Peers|SelfId)|storePathRootDir)\b/;

/** Whether the text, ignoring comment lines, names a server program or deploys a RocketMQ image or chart. */
export function mentionsServer(text: string): boolean {
  return text.split(/[\r\n]+/).some((line) => {
    if (/^\s*#/.test(line)) return false;
    return program.test(line) || (deploys.test(line) && line.split(/[\s"'=,]+/).some(isRocketMqImage));
  });
}

/**
 * Whether the text, ignoring comment lines, mentions the broker or controller program, or a program name with a
 * variable, such as `mq$role`.
 */
export function mentionsBrokerOrController(text: string): boolean {
  const stateful = /\bmq(broker|controller|\$)|\b(Broker|Controller)Startup\b/;
  return text.split(/[\r\n]+/).some((line) => !/^\s*#/.test(line) && stateful.test(line));
}

/** Whether the text names Apache's binary archive, as a Dockerfile or playbook that installs it does. */
export const mentionsBinaryDistribution = (text: string) => /rocketmq-all-\S+-bin-release/.test(text);

export const mentionsServerSetting = (text: string) => setting.test(text);

/**
 * Whether a container may run a server even though no RocketMQ program was recognized in it.
 * @param words the container's command and the paths that it mounts
 */
export function mayRunServer(image: string, name: string, words: readonly string[]): boolean {
  const isNamed = /name-?srv|(rocket-?mq|rmq).*(broker|server|controller)/i.test(name);
  const hasConf = words.some((word) => /(broker|name-?srv)[\w.-]*\.(conf|properties)\b/.test(word));
  if (isRocketMqImage(image) || words.some((word) => program.test(word))) return true;
  return !isToolImage(image) && (isNamed || hasConf);
}
