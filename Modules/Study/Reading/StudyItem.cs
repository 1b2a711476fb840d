using System.Text.Json.Serialization;

namespace Modules.Study;

/// <summary>The seven columns of a week in their order, and what belongs to none. The names are stored; never rename one.</summary>
public enum StudyColumn
{
    /// <summary>时政要点</summary>
    Affairs,

    /// <summary>重要理论文章</summary>
    Theory,

    /// <summary>社会热点话题</summary>
    Society,

    /// <summary>党建基本常识</summary>
    Basics,

    /// <summary>党史和历史故事</summary>
    History,

    /// <summary>讨论区: a question</summary>
    Debate,

    /// <summary>专业常识链接: a link and the reason for it</summary>
    Links,

    /// <summary>动态: short news of a node, in no column</summary>
    News,
}

/// <summary>How far the working text of an item has got. The names are stored; never rename one.</summary>
public enum StudyStage
{
    Writing,

    /// <summary>Waits for somebody else to release it or to send it back.</summary>
    Review,

    /// <summary>Released as it stands.</summary>
    Released,

    /// <summary>An article that a member sent in and that is not published.</summary>
    Refused,
}

/// <summary>What members choose to see first. The names are stored; never rename one.</summary>
public enum StudyTopic
{
    /// <summary>理论</summary>
    Theory,

    /// <summary>党史</summary>
    History,

    /// <summary>支部工作</summary>
    Branch,

    /// <summary>党费</summary>
    Dues,

    /// <summary>入党</summary>
    Joining,

    /// <summary>骑手</summary>
    Couriers,

    /// <summary>仓储物流</summary>
    Logistics,

    /// <summary>园区</summary>
    Parks,

    /// <summary>安全</summary>
    Safety,

    /// <summary>权益</summary>
    Rights,

    /// <summary>法律</summary>
    Law,

    /// <summary>健康</summary>
    Health,

    /// <summary>青年</summary>
    Youth,

    /// <summary>读书</summary>
    Reading,

    /// <summary>志愿服务</summary>
    Volunteering,

    /// <summary>技能</summary>
    Skills,
}

/// <summary>An item as it stands in a node's week.</summary>
/// <param name="Place">The node in whose week it stands: its own, or one that has taken it over.</param>
/// <param name="Lead">How it begins; of <see cref="StudyColumn.News"/> all of it.</param>
/// <param name="Topics">Names of <see cref="StudyTopic"/> with commas.</param>
/// <param name="Version">Above 1: it has been corrected.</param>
[method: ExplicitConstructor]
public sealed record Placed(
    string Place,
    string Id,
    string Node,
    string NodeName,
    string Path,
    StudyColumn Column,
    DateTimeOffset At,
    string Title,
    string Lead,
    int Minutes,
    string Topics,
    bool Open,
    long Version,
    DateTimeOffset? UrgentAt
)
{
    /// <summary>The lower the number, the higher the level. What members founded stands below the tree.</summary>
    public int Level => Path.StartsWith("/b-", StringComparison.Ordinal) ? Path.AsSpan().Count('/') - 1 : MaxLevel;

    private const int MaxLevel = 99;
}

/// <summary>A text as readers see it.</summary>
/// <param name="Author">Who wrote it: a person, a studio, or of a reprint whoever its source names.</param>
/// <param name="Source">Of a reprint: where it appeared first.</param>
/// <param name="Editor">Who answers for it.</param>
/// <param name="Reason">Of a correction: what was wrong.</param>
[method: ExplicitConstructor]
public sealed record StudyText(
    [property: JsonIgnore] string Item,
    long Version,
    string Title,
    string Body,
    int Minutes,
    string Author,
    string Source,
    string Link,
    bool Reprint,
    string Editor,
    string Reason,
    DateTimeOffset At
);
