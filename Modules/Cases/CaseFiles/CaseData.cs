namespace Modules.Cases;

internal sealed class CaseData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Cases, CaseTexts, CaseAnswers];

    private static MyDataPart Cases =>
        MyDataPart.OpenToUnconfirmed(
            "cases",
            "诉求",
            ["case_file", "case_party", "case_appeal"],
            """
            select c.kind, c.subject, p.role, c.filed_at, c.state, c.ending, c.closed_at, a.kind as decision,
                a.state as decision_state
            from case_party p join case_file c on c.id = p.file left join case_appeal a on a.file = c.id
            where p.member = @Member and p.role in ('Owner', 'Party', 'Follower') order by c.filed_at
            """,
            ThreadAccess.WithholdsAny
        );

    private static MyDataPart CaseTexts =>
        MyDataPart.OpenToUnconfirmed(
            "caseTexts",
            "诉求里写的话",
            ["case_entry"],
            """
            select c.subject, e.at, e.step, e.text from case_party p join case_file c on c.id = p.file
                join case_entry e on e.file = p.file and e.side = p.side
            where p.member = @Member and p.role in ('Owner', 'Party') order by e.at, e.seq
            """,
            ThreadAccess.WithholdsAny
        );

    private static MyDataPart CaseAnswers =>
        MyDataPart.OpenToUnconfirmed(
            "caseAnswers",
            "诉求的答复",
            ["case_answer"],
            """
            select c.subject, a.version, a.at, a.outcome, a.findings, a.decision, a.rule, a.remedy from case_party p
                join case_file c on c.id = p.file join case_answer a on a.file = p.file
            where p.member = @Member and p.role = 'Owner' order by a.at, a.version
            """,
            ThreadAccess.WithholdsAny
        );
}
