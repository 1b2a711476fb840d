namespace Modules.Registry;

internal sealed class TransferData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Transfers, TransferContact, TransferSteps];

    private static MyDataPart Transfers =>
        MyDataPart.OpenToUnconfirmed(
            "transfers",
            "组织关系转接",
            ["transfer", "transfer_member"],
            """
            select t.kind, t.source_name, t.target_name, t.reason, t.note, t.state, t.opened_at, t.submitted_at,
                t.accepted_at, t.closed_at
            from transfer t where t.member = @Member or t.id in (select x.transfer from transfer_member x
                where x.member = @Member)
            order by t.opened_at
            """
        );

    private static MyDataPart TransferContact =>
        MyDataPart.OpenToUnconfirmed(
            "transferContact",
            "转接期间的联系方式",
            ["transfer_contact"],
            """
            select c.transfer, c.field, c.text from transfer_contact c join transfer t on t.id = c.transfer
                where t.member = @Member order by c.transfer, c.field
            """
        );

    private static MyDataPart TransferSteps =>
        MyDataPart.OpenToUnconfirmed(
            "transferSteps",
            "转接经过",
            ["transfer_step"],
            """
            select s.transfer, s.seq, s.at, s.action, s.state, s.place, s.note from transfer_step s
                join transfer t on t.id = s.transfer
            where t.member = @Member order by s.transfer, s.seq
            """
        );
}
