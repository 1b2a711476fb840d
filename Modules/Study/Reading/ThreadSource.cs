using Modules.Meetings;

namespace Modules.Study;

internal sealed class ThreadSource : IFeature, IThreadSource
{
    public Sql TopicNode(Sql topic) => $"select node from forum_topic where id = {topic}";

    public Sql TopicTitle(Sql topic) =>
        $"""
            select f.title from forum_topic f join reflection r on r.item = f.id and r.seq = 1
            where f.id = {topic} and r.gone is null
            """;

    public Sql Root(Sql thread, Sql seq) => $"select root from reflection where item = {thread} and seq = {seq}";

    public Sql HiddenPosts(string member) =>
        $"""
            select i.id, t.title, i.node, n.name, r.hidden
            from reflection r join study_item i on i.id = r.item join study_text t on t.item = i.id
                and t.version = i.version join node n on n.id = i.node
            where r.member = {member} and r.hidden is not null and i.withdrawn_at is null
            union all
            select t.id, t.title, t.node, n.name, r.hidden from reflection r join forum_topic t on t.id = r.item
                join node n on n.id = t.node
            where r.member = {member} and r.hidden is not null
            """;

    public Sql HiddenRows(string member) => $"reflection where member = {member} and hidden is not null";
}
