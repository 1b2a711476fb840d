using Modules.Registry;

namespace Modules.Dues;

internal sealed class ReceiptMonths : IFeature, IPaidMonths
{
    public Sql PaidAt(string member, string node) =>
        $"""
            select substr(m.month, 1, 7) from dues_month m join dues_receipt r on r.id = m.receipt
            where m.member = {member} and r.node = {node}
            """;
}
