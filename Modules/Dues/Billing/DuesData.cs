namespace Modules.Dues;

internal sealed class DuesData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts =>
        [DuesBases, DuesMonths, DuesOrders, DuesReceipts, DuesRequests, DuesNotices, DuesLinks, DuesRoutes];

    private static MyDataPart DuesBases =>
        new(
            "duesBases",
            "党费基数",
            ["dues_base"],
            """
            select since as first_month, kind, fen, currency, at from dues_base where member = @Member order by 1
            """,
            IdentityLock.IsOn
        );

    private static MyDataPart DuesMonths =>
        new(
            "duesMonths",
            "每月党费",
            ["dues_month", "dues_account", "dues_waiting", "dues_month_kept"],
            """
            select d.month, n.name as organisation, d.fen, d.paid, d.due from dues_month d join node n on n.id = d.node
                where d.member = @Member order by d.month
            """,
            IdentityLock.IsOn
        );

    private static MyDataPart DuesOrders =>
        new(
            "duesOrders",
            "党费支付",
            ["dues_order"],
            "select channel, fen, state, at, paid_at from dues_order where member = @Member order by at",
            IdentityLock.IsOn
        );

    private static MyDataPart DuesReceipts =>
        new(
            "duesReceipts",
            "党费收据",
            ["dues_receipt"],
            """
            select year, number as receipt, branch as organisation, channel, fen, at, voided_at from dues_receipt
                where member = @Member order by at
            """,
            IdentityLock.IsOn
        );

    private static MyDataPart DuesRequests =>
        new(
            "duesRequests",
            "党费申请",
            ["dues_request"],
            """
            select kind, state, since as first_month, until as last_month, fen, note, answer, at, decided_at
                from dues_request where member = @Member order by at
            """,
            IdentityLock.IsOn
        );

    private static MyDataPart DuesNotices =>
        new(
            "duesNotices",
            "党费通知",
            ["dues_notice"],
            "select kind, at from dues_notice where member = @Member order by at",
            IdentityLock.IsOn
        );

    private static MyDataPart DuesLinks =>
        new(
            "duesLinks",
            "代交链接",
            ["dues_link"],
            "select last_month, expires_at from dues_link where member = @Member",
            IdentityLock.IsOn
        );

    private static MyDataPart DuesRoutes =>
        new(
            "duesRoutes",
            "党费交纳单位",
            ["dues_route"],
            """
            select d.month, n.name as organisation from dues_route d join node n on n.id = d.node
                where d.member = @Member order by d.month
            """,
            IdentityLock.IsOn
        );
}
