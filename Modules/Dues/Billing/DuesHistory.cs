using Platform.Storage.Queries;

namespace Modules.Dues;

/// <summary>What a member has ordered, paid, got back and been told, the latest first.</summary>
internal sealed record DuesHistory(
    Order? LastOrder,
    IReadOnlyList<DuesReceipt> Receipts,
    IReadOnlyList<DuesRefund> Refunds,
    IReadOnlyList<DuesNotice> Notices
)
{
    public static Task<DuesHistory> Read(HubDatabase database, string member) =>
        Reads.Together(async () =>
        {
            var last = database.First<Order>(
                $"select * from dues_order where member = {member} order by at desc limit 1"
            );
            var receipts = database.Query<DuesReceipt>(
                $"select * from dues_receipt where member = {member} order by at desc, number desc limit {Paging.Max}"
            );
            var refunds = database.Query<DuesRefund>(
                $"""
                select r.id, o.channel, r.fen, r.at, r.done_at, r.state from dues_order o
                    join dues_refund r on r.payment = o.id
                    where o.member = {member} order by r.at desc limit {Paging.Default}
                """
            );
            var notices = database.Query<DuesNotice>(
                $"select at, kind, officer, topic from dues_notice where member = {member} order by at desc limit {Paging.Default}"
            );
            return new DuesHistory(await last, await receipts, await refunds, await notices);
        });
}
