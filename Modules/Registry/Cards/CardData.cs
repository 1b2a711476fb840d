namespace Modules.Registry;

internal sealed class CardData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Cards, CardDues];

    private static MyDataPart Cards =>
        MyDataPart.OpenToUnconfirmed(
            "cards",
            "活动证",
            ["card"],
            """
            select home_name, host_name, note, state, asked_at, since, until, ended_at, why from card
                where member = @Member order by asked_at
            """
        );

    private static MyDataPart CardDues =>
        new(
            "cardDues",
            "在活动单位交纳的党费",
            ["card_dues"],
            """
            select d.month, d.fen, d.at from card_dues d join card c on c.id = d.card where c.member = @Member
                order by d.month
            """,
            IdentityLock.IsOn
        );
}
