import { placeOf } from '@/shared/live/ids'
import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  activity: {
    path: (notice) =>
      notice.activity?.startsWith('stint')
        ? '/activities/volunteering'
        : `/${{ pj: 'activities/projects', vn: 'activities/venues', dd: 'services/appointments' }[notice.id.slice(0, 2)] ?? 'activities/all'}/${placeOf(notice.id)}`,
    text: (notice, { t }) =>
      t(`notices.activity.${notice.activity}`, { title: notice.title, why: notice.why }),
    canAppeal: (notice) => notice.activity === 'stintRefused' || notice.activity === 'declined',
    reloadOn: 'activity',
  },
}

export const zh = {
  activity: {
    proposed: '有人提议了活动“{title}”',
    hosted: '你提议的“{title}”已开始报名',
    declined: '你提议的“{title}”没有采纳：{why}',
    cancelled: '“{title}”已取消：{why}',
    moved: '“{title}”的时间或地点有变',
    placed: '候补成功，你已有“{title}”的名额',
    offered: '推荐给{why}：“{title}”',
    asked: '请你的单位承办“{title}”',
    hostLeft: '“{title}”需要重新确定承办方式：{why}',
    juror: '请你为“{title}”的竞办方案打分',
    awarded: '“{title}”的竞办有了结果',
    awardedOtherwise: '“{title}”没有选排第一的方案：{why}',
    progressAsked: '请报告项目“{title}”的进展',
    projectFreed: '项目“{title}”因没有进展已重新开放',
    projectReturned: '项目“{title}”被退回：{why}',
    projectWithdrawn: '项目“{title}”已撤下：{why}',
    dissolved: '“{title}”因发起单位撤销而取消',
    hostDissolved: '“{title}”的承办单位已撤销，需要另找承办单位',
    stintConfirmed: '你的志愿服务“{title}”已确认，可以查看证明',
    stintRefused: '你的志愿服务“{title}”未获确认：{why}',
    venueApproved: '场地预订已批准：{title}',
    venueDeclined: '场地预订未获批准：{title}。{why}',
    venueLapsed: '场地申请没有及时审批，不再保留：{title}',
    venueCancelled: '场地预订已被取消：{title}。{why}',
    dutyCancelled: '值班有变，你的预约已取消：{title}。{why}',
    slotFree: '有空位了，先点先得：{title}',
    noShow: '你被记了一次未到场：{title}。不对可以提出异议',
    noShowLifted: '未到场记录已撤销：{title}',
  },
}

export const en: typeof zh = {
  activity: {
    proposed: 'Somebody has proposed the activity “{title}”',
    hosted: '“{title}”, which you proposed, is open for signing up',
    declined: 'Your proposal “{title}” was declined: {why}',
    cancelled: '“{title}” was cancelled: {why}',
    moved: '“{title}” has a new time or place',
    placed: 'You have moved up and have a place in “{title}”',
    offered: 'Offered to {why}: “{title}”',
    asked: 'Your unit is asked to host “{title}”',
    hostLeft: '“{title}” needs a new way to find a host: {why}',
    juror: 'You are asked to mark the bids for “{title}”',
    awarded: 'The bids for “{title}” are decided',
    awardedOtherwise: 'For “{title}”, a bid other than the first won: {why}',
    progressAsked: 'Please report progress on “{title}”',
    projectFreed: '“{title}” is free again for lack of progress',
    projectReturned: '“{title}” was returned: {why}',
    projectWithdrawn: '“{title}” was withdrawn: {why}',
    dissolved: '“{title}” is cancelled, because the unit that it was for has been dissolved',
    hostDissolved: '“{title}” needs a new host, because its host has been dissolved',
    stintConfirmed: 'Your stint “{title}” is confirmed, and its certificate is ready',
    stintRefused: 'Your stint “{title}” was not confirmed: {why}',
    venueApproved: 'Your booking is approved: {title}',
    venueDeclined: 'Your booking was declined: {title}. {why}',
    venueLapsed: 'Your request was not approved in time, and no longer holds the room: {title}',
    venueCancelled: 'Your booking was cancelled: {title}. {why}',
    dutyCancelled: 'Your appointment was called off: {title}. {why}',
    slotFree: 'A slot is free, and the first tap wins: {title}',
    noShow: 'A no-show was entered for you: {title}. You can dispute it',
    noShowLifted: 'Your no-show was taken back: {title}',
  },
}
