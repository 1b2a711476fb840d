namespace Modules.Meetings;

internal sealed class RoundData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Opinions, Rounds, Replies];

    private static MyDataPart Opinions =>
        new(
            "opinions",
            "署名的意见",
            ["opinion"],
            """
            select g.topic, o.text, o.judged, o.agreed, o.hidden_why from opinion o join gathering g on g.id = o.gathering
            where o.author = @Member order by g.opens_at, o.round
            """
        );

    private static MyDataPart Rounds =>
        MyDataPart.OpenToUnconfirmed(
            "rounds",
            "发起的大家说",
            ["opinion_round"],
            """
            select g.topic, r.question, r.opened_at from opinion_round r join gathering g on g.id = r.gathering
            where r.asked_by = @Member order by r.opened_at
            """
        );

    private static MyDataPart Replies =>
        MyDataPart.OpenToUnconfirmed(
            "opinionReplies",
            "答复或承办的意见",
            ["opinion_reply"],
            """
            select g.topic, r.kind, r.text, r.at, r.due, r.outcome from opinion_reply r
                join gathering g on g.id = r.gathering
            where r.replied_by = @Member or r.owner = @Member order by r.at
            """
        );
}
