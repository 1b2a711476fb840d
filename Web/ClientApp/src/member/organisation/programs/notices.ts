import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  calendar: {
    path: () => '/me/programs',
    stays: true,
    text: (notice, { t, date }) =>
      t(notice.variant === 'ended' ? 'notices.calendarEnded' : 'notices.calendarEnding', {
        day: date(notice.opensAt ?? notice.at),
      }),
  },
}

export const zh = {
  calendarEnding: '你的日历订阅将在 {day} 到期，请换一个新地址。',
  calendarEnded: '你的日历订阅已到期，手机日历不再更新。请换一个新地址，或停止订阅。',
}

export const en: typeof zh = {
  calendarEnding: 'Your calendar subscription ends on {day}. Get a new address.',
  calendarEnded:
    'Your calendar subscription has ended, so your calendar is no longer updated. Get a new address, or stop subscribing.',
}
