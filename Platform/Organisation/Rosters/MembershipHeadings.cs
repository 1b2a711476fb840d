namespace Platform.Organisation;

/// <summary>
/// Tells the columns of a roster that may say whether somebody belongs in it. Their headings name membership or employment, or
/// nothing but the person or the line: 党员状态 and 是否有效 do, 门禁卡 and 党员门禁卡状态 don't.
/// </summary>
internal static class MembershipHeadings
{
    public const string Pattern = $"(?i){Membership}|^({Subjects}|{Aspects}|{Remarks}|{States}|{Fillers})*$";

    private const string Membership =
        "组织关系|党籍|在[职册岗编]|离职|减员|人事|用工|聘用|就业|劳动(合同|关系)|工作单位|employ";

    private const string Subjects =
        "党员|党?组织|关系|党?支部|人员|员工|职工|成员|个人|本人|任职|岗位|工作|名册|数据|记录|信息|member(ship)?";

    private const string Aspects =
        "状[态况]|狀態|现状|情况|类型|性质|结果|去向|流动|增减|变[动更化]|异动|原因|管理|审核|核[对查实]|排查|摸排|处[理置]|操作|导入|status|state";

    private const string Remarks =
        "[备附]?注释?|備註|备考|标[记志识注]|说明|意见|补充|其[他它]|自定义|栏目?|字段|事项|问题|需要|comments?";

    private const string States =
        "在用|有效|启用|通过|作废|删除|无效|失效|取消|撤销|停用|废[止弃]|重复|误录|驳回|离开|辞职|调[离走]|转走|退出|注销|去世|死亡|active|valid";

    private const string Fillers =
        @"是?否|当前|目前|最新|截[至止]|[必选]填|[现已不未在此本该行条列的及与和或年月日底末度甲乙丙丁一二三四五六七八九十0-9\W_]";
}
