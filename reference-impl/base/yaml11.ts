import { javaDoubleText } from './java-double.ts';

const yes = /^(yes|Yes|YES|true|True|TRUE|on|On|ON)$/;
const no = /^(no|No|NO|false|False|FALSE|off|Off|OFF)$/;
const integer = /^([-+]?)(?:0b([01_]+)|0x([\da-fA-F_]+)|0([0-7_]+)|(0|[1-9][\d_]*))$/;
const sixties = /^([-+]?)([1-9][\d_]*(?::[0-5]?\d)+)$/;
const decimal = /^[-+]?(?:\d[\d_]*\.[\d_]*(?:[eE][-+]?\d+)?|\d[\d_]*[eE][-+]?\d+|\.\d[\d_]*(?:[eE][-+]?\d+)?)$/;

/**
 * Converts a plain scalar to the Java string of its value in SnakeYAML 1.30: octal `0123456701` becomes 21913025, and
 * `yes` becomes true. Dates are left unchanged, since their text would depend on the time zone.
 */
export function yaml11Text(written: string): string {
  if (yes.test(written)) return 'true';
  if (no.test(written)) return 'false';
  const digits = written.replaceAll('_', '');
  const whole = integer.exec(written) && integer.exec(digits);
  if (whole) {
    const [, sign, binary, hex, octal, plain] = whole;
    const value = BigInt(binary ? `0b${binary}` : hex ? `0x${hex}` : octal ? `0o${octal}` : (plain ?? 0));
    return String(sign === '-' ? -value : value);
  }
  const parts = sixties.exec(digits);
  if (parts !== null) {
    const value = parts[2]!.split(':').reduce((sum, part) => sum * 60n + BigInt(part), 0n);
    return String(parts[1] === '-' ? -value : value);
  }
  return decimal.test(written) && Number.isFinite(Number(digits)) ? javaDoubleText(Number(digits)) : written;
}
