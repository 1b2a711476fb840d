import type zh from './first.zh'

const words: typeof zh = {
  title: 'Sign in',
  lead: 'A seat is kept for you',
  empty: 'This hub is not set up, so nobody can sign in yet',
  emptyLine:
    'The set-up link is in the window where the hub was started, or in its log. A restart prints a new one.',
  number: 'Phone or registration number',
  numberShort: ', 1 digit to go | , {n} digits to go',
  numberWhole: 'A phone number has 11 digits, a registration number 19',
  password: 'Password',
  phone: 'This company account is my own: let it sign me in from now on',
  with: 'Use {name}',
  once: 'Sign in with your password once, to show that it is you.',
  failed: 'The company sign-in did not work. Try again, or use your password.',
  submit: 'Sign in',
  wait: 'Try again in {n} s',
  forgot: 'Forgot your password?',
  vacancies: 'Vacancies',
  declare: 'No organisation yet? Register yourself',
  report: 'Report misconduct',
  large: 'Large type',
  caseCode: 'Case by code',
  access: 'Accessibility',
}
export default words
