export default {
  policies: '每一项都有默认的做法，不改也能用。',
  lead: '用不到的可以关掉：入口、通知和任务都不再出现，已有的内容原样保留，再打开就能看到。',
  always: '会议、名册、组织关系、申诉、举报和每个人自己的数据不能关闭。',
  above: '这些开关对整个系统生效，由{name}的书记或副书记设置。',
  needs: '要先开启“{name}”。',
  study: {
    name: '学习',
    line: '每周的学习内容、微党课、五道题和讨论。',
  },
  training: {
    name: '培训班',
    line: '培训班、网络课程、教育基地和结业证书。',
  },
  dues: {
    name: '党费',
    line: '核定、收缴党费，记经费的账。',
  },
  elections: {
    name: '选举与评议',
    line: '换届选举、岗位竞选和民主评议。',
  },
  records: {
    name: '台账与报表',
    line: '提醒全年该开的会，自动生成台账和报表。',
  },
  assessment: {
    name: '考核',
    line: '给下级组织评星级，下任务书，建书记档案。',
  },
  enterprises: {
    name: '企业与覆盖',
    line: '登记辖区企业，看哪些还没有党组织，派指导员。',
  },
  recruitment: {
    name: '书记选聘',
    line: '为企业党组织公开选聘书记。',
  },
  services: {
    name: '办事服务',
    line: '替党员和群众找部门办事，预约值班的部门。',
  },
  activities: {
    name: '活动与志愿服务',
    line: '联合活动、场地预订、项目和志愿服务时长。',
  },
}
