import type zh from './words.zh'

const words: typeof zh = {
  title: 'A seat is kept for you',
  kept: '{name}, a seat is kept for you',
  code: 'The code on your slip',
  next: 'Next',
  name: 'Name',
  phone: 'Phone number',
  password: 'Choose a password',
  hint: 'At least 10 characters. Three or four unrelated words are easy to remember and hard to guess.',
  short: 'At least 10 characters',
  submit: 'Join',
  byPhone: 'From now on, sign in with your phone number and this password.',
  byNumber:
    'The roster has no phone number that is yours alone, so you sign in with this registration number. Write it down.',
  noted: 'I have noted it',
  signIn: 'Joined already? Sign in',
  claim: {
    submit: 'Ask the branch to confirm',
    waiting: 'Waiting for your branch',
    confirmed: 'Your branch has confirmed',
    refused: 'Your branch did not confirm',
    digits: 'Your check digits',
    tell: 'If the branch asks, tell them these four digits. This page lets you in once they confirm.',
    later: 'You can also close it, and sign in later with your phone number and this password.',
    refusedLine:
      'Ask your secretary or organisation officer to check your name and phone number, or to give you a slip.',
    again: 'Fill in again',
  },
}
export default words
