import { RefusedError, UNCONFIRMED, refusalOf } from '@/shared/api/refusal'

const SECRET_LOST = {
  rule: 'client.secret-lost',
  zh: '没有收到答复，可能已经建好，但密钥不能再显示。再提交会另建一个，请在列表里去掉先前的那个。',
  en: 'No answer came. It may have been made, but its secret cannot be shown again. Sending again makes another, so remove the earlier one from the list.',
}

/** For the failure of a command whose answer alone holds a secret, so that a repeat makes a second one. */
export function sayIfSecretLost(error: unknown): never {
  throw refusalOf(error).rule === UNCONFIRMED.rule ? new RefusedError(SECRET_LOST, 0) : error
}
