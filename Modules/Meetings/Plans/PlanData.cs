namespace Modules.Meetings;

internal sealed class PlanData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [MeetingReplies, AgendaProposals];

    private static MyDataPart MeetingReplies =>
        new(
            "meetingReplies",
            "会议回复",
            ["meeting_reply"],
            """
            select g.topic, g.opens_at from meeting_reply r join gathering g on g.id = r.gathering
                where r.member = @Member order by g.opens_at
            """
        );

    private static MyDataPart AgendaProposals =>
        MyDataPart.OpenToUnconfirmed(
            "agendaProposals",
            "议题建议",
            ["agenda_proposal"],
            """
            select g.topic, p.title, p.at, p.state, p.answer from agenda_proposal p
                join gathering g on g.id = p.gathering where p.member = @Member order by p.at
            """
        );
}
