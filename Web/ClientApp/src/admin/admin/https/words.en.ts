import type zh from './words.zh'

export default {
  who: 'Who can speak in meetings',
  sources: {
    proxy: 'The hub is behind a proxy, which looks after the certificate.',
    selfMade:
      'The hub uses a certificate that it made itself. To end the warning, ask IT to point a name at this server, get a certificate for it, such as from Alibaba Cloud or Tencent Cloud, and upload it on this page, opened by that name.',
    uploaded: 'The uploaded certificate is in use. Earlier HTTP links and QR codes lead to HTTPS.',
    files:
      'The certificate is set on the server, by Tls:Certificate. Replace its files; no restart is needed.',
  },
  later: "You can skip this. IT can do it later, in the operators' console.",
  current: 'Certificate in use',
  names: 'Names',
  issuer: 'Issued by',
  valid: 'Valid',
  due: 'The certificate expires soon. Renew and replace it.',
  expired: 'The certificate has expired. Replace it now.',
  upload: 'Upload a certificate',
  replace: 'Replace the certificate',
  formats:
    'Choose the zip from Alibaba Cloud or Tencent Cloud as it is. A PFX file works too, and so does a PEM certificate with its key.',
  unencrypted:
    "This page would send the private key unencrypted. To avoid that, begin the address with https:// and accept the browser's warning.",
  choose: 'Add files',
  remove: 'Remove',
  password: 'Password, if there is one and no file holds it',
  noFile: "Add the certificate's files first.",
  tooLarge: 'These files are too large for a certificate. Remove the other ones.',
  check: 'Check the certificate',
  checked: 'Key, name, chain and dates have been checked.',
  untrusted:
    "This server does not know the authority that issued it. If people's phones don't either, even listeners will see a warning, and WeChat will show nothing.",
  reissue: "Have it issued again. While it is in use, those devices can't even listen.",
  effect:
    'It is used at once, and HTTP links and QR codes then lead to HTTPS. Pages that are open over HTTP have to be reloaded, so avoid the time of a meeting.',
  install: 'Use this certificate',
  withdraw: 'Withdraw the certificate',
  withdrawAsk:
    "The hub deletes it and goes back to its own certificate. People may have to sign in again, and browsers that were here lately can't open this name for up to a day. To renew it, replace it instead.",
} satisfies typeof zh
