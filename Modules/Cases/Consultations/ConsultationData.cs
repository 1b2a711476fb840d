namespace Modules.Cases;

internal sealed class ConsultationData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Consultations, ThreadReaders, ConsultationEntries];

    private static MyDataPart Consultations =>
        MyDataPart.OpenToUnconfirmed(
            "consultations",
            "咨询",
            ["consultation", "consultation_mark"],
            """
            select id, node_name as organisation, topic, subject, opened_at, state, first_reply_at, closed_at, helped
            from consultation where member = @Member order by opened_at
            """,
            ThreadAccess.WithholdsAny
        );

    private static MyDataPart ThreadReaders =>
        MyDataPart.OpenToUnconfirmed(
            "threadReaders",
            "获准查看咨询的人",
            ["thread_reader"],
            """
            select r.thread as consultation, m.name as officer
            from consultation c join thread_reader r on r.thread = c.id join member m on m.id = r.member
            where c.member = @Member and r.member <> c.member order by c.opened_at, m.name
            """,
            ThreadAccess.WithholdsAny
        );

    private static MyDataPart ConsultationEntries =>
        MyDataPart.OpenToUnconfirmed(
            "consultationEntries",
            "咨询往来",
            ["consultation_entry"],
            """
            select e.consultation, e.seq, e.kind, e.at, case when e.author = c.member then 'me'
                else 'organisation' end as side,
                case when e.author = c.member then e.body else '' end as body
            from consultation_entry e join consultation c on c.id = e.consultation where c.member = @Member
                order by e.consultation, e.seq
            """,
            ThreadAccess.WithholdsAny
        );
}
