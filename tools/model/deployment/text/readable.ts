// RocketMQ reads a configuration as ISO-8859-1, but its author wrote UTF-8 or a code page such as GBK:
//   e8 ae a2 e5 8d 95   is 订单 in UTF-8, and six characters to RocketMQ
//   b6 a9 b5 a5         is 订单 in GBK, and four characters to RocketMQ
const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const gbk = new TextDecoder('gbk');

/** Matches GBK byte pairs for punctuation and common characters. European accented letters rarely form such pairs. */
const looksChinese = /^(?:[\xa1-\xa3\xb0-\xd7][\xa1-\xfe])+$/;

/** Decodes configuration text as its author saw it. For display only: rules must check the raw value. */
export function decodedForDisplay(text: string): string {
  return text.replaceAll(/[\x80-\xff]+/g, (run) => {
    const bytes = Buffer.from(run, 'latin1');
    try {
      return utf8.decode(bytes);
    } catch {
      if (looksChinese.test(run)) return gbk.decode(bytes);
      // One or two accented letters are Latin-1. For longer runs the code page is unknown.
      return /^[\xa0-\xff]{1,2}$/.test(run) ? run : '\ufffd'.repeat(run.length);
    }
  });
}
