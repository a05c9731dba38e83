// RESUME_CHECK_HALF_MESSAGE (323), tool -> broker: resumes checking a half message that exceeded the check limit.
//   request  ext msgId! (offset id of its record), topic? (release 5)
//   response nothing
// Source: ResumeCheckHalfMessageRequestHeader, 4.9.7 and 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const resumeCheckHalfMessage = defineCommand({
  code: RequestCode.RESUME_CHECK_HALF_MESSAGE,
  request: { topic: 'string', msgId: 'string' },
  response: {},
});
