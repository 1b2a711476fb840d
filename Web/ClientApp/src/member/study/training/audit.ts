import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  training: { order: 520, part: 'training', zh: '培训', en: 'Training' },
}

export const zh = {
  actions: {
    'training.remove-base': '删除培训基地',
    'training.base': '修改培训基地或参观场次',
    'training.cancel': '取消培训班或课程',
    'training.restore': '恢复培训班或课程',
    'training.check-in': '为学员签到',
    'training.exempt': '修改学时目标登记',
    'training.look': '查看学时或培训名单',
    'training.offer': '推荐培训',
    'training.open': '开班或发布课程',
    'training.policy': '修改培训规定',
    'training.remove': '移出学员',
    'training.revoke': '撤销证书',
    'training.save': '保存培训班或课程',
    'training.undo-check-in': '取消学员的签到',
  },
}

export const en: typeof zh = {
  actions: {
    'training.remove-base': 'removed a training base',
    'training.base': 'changed a training base or its visits',
    'training.cancel': 'cancelled a class or course',
    'training.restore': 'restored a class or course',
    'training.check-in': 'checked a participant in',
    'training.exempt': 'changed a note on the hours target',
    'training.look': 'looked at hours or a training list',
    'training.offer': 'offered a class',
    'training.open': 'opened a class or course',
    'training.policy': 'changed the training policy',
    'training.remove': 'removed a participant',
    'training.revoke': 'revoked a certificate',
    'training.save': 'saved a class or course',
    'training.undo-check-in': 'undid a check-in',
  },
}
