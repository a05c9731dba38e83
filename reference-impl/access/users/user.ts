// A user in Apache RocketMQ's database: key is the name, value
//   {"password","subjectType":1,"userStatus":1 enable 2 disable,"userType":1 Super 2 Normal,"username"}
import { type BodyFields, textField } from '../../remoting/bodies/fields.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { enumName, enumNumber, type UserStatus, type UserType, userStatuses, userTypes } from './names.ts';

export interface User {
  readonly username: string;
  readonly password: string;
  /** Super users bypass authorization. */
  readonly userType: UserType;
  readonly userStatus: UserStatus;
}

export function serializeUser({ username, password, userStatus, userType }: User): string {
  return writeFastjson({
    password,
    subjectType: 1,
    userStatus: enumNumber(userStatuses, userStatus),
    userType: enumNumber(userTypes, userType),
    username,
  });
}

export function readStoredUser(username: string, fields: BodyFields): User {
  return {
    username,
    password: textField(fields, 'password') ?? '',
    userType: enumName(userTypes, fields.userType ?? 2),
    userStatus: enumName(userStatuses, fields.userStatus ?? 1),
  };
}
