namespace Modules.Study;

internal sealed class ForumData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Forum];

    private static MyDataPart Forum =>
        MyDataPart.OpenToUnconfirmed(
            "forum",
            "讨论",
            ["forum_topic"],
            """
            select t.title, r.at, r.gone, m.body from reflection r join forum_topic t on t.id = r.item
                join message m on m.gathering = r.item and m.seq = r.seq
            where r.member = @Member order by r.nth
            """
        );
}
