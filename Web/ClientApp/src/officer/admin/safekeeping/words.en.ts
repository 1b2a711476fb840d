import type zh from './words.zh'

const words: typeof zh = {
  key: {
    title: 'Save the backup key',
    line: 'Hub makes a backup every night and encrypts it with this key. Without the key, nobody can open a backup. Keep it on a USB stick or another computer, not only on the server.',
    download: 'Download the key file',
    again: 'Download it again',
    check: 'Now choose the file that you saved, to check that it works.',
    choose: 'Choose the key file',
    saved:
      'The key is saved, and backups are encrypted from now on. Keep the file safe, and hand it to the next secretary.',
    first: 'Save the backup key first.',
    later: 'This device can’t save files. Put it on my to-do list',
  },
  clock: {
    title: 'Check the server’s time',
    advice: 'If that time is wrong, don’t confirm it. Ask IT to set the server’s clock right.',
    confirm: 'The time is right; go on deleting',
    ask: 'Hub will delete expired data and old backups by this time. They can’t be brought back.',
  },
  noneWaits: 'No deletion is waiting.',
}
export default words
