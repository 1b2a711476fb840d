using Grains.Gatherings;
using Platform.Core;

namespace Demo.Seed;

/// <summary>What is said in a gathering of the demo.</summary>
/// <param name="Poll">
/// Put to the room in the middle of the talk: its title, and each option with its share of the votes in percent.
/// </param>
internal sealed record DemoTalk(
    string Topic,
    Said[] Lines,
    Said[] Questions,
    string[] Decisions,
    (string Title, (string Option, int Share)[] Options)? Poll = null
)
{
    /// <summary>Each item with its gist. A meeting is at the last item that has one.</summary>
    public (string Title, string Gist)[] Agenda { get; init; } = [];

    public PollForm PollForm =>
        new(
            PollId,
            Poll!.Value.Title,
            [.. Poll.Value.Options.Select(static it => it.Option)],
            1,
            Anonymous: false,
            Electorate.Everyone
        );

    /// <summary>The option into whose share of the votes this percentage falls.</summary>
    public int ChoiceAt(int percent)
    {
        var (options, choice) = (Poll!.Value.Options, 0);
        while (percent >= options[choice].Share)
        {
            percent -= options[choice++].Share;
        }

        return choice;
    }

    public const string PollId = "demo-poll";
    public const string Away = "出差在外";
    public const string Planned = "主题党日：到社区帮老人办事";

    public static readonly DemoTalk Lesson = new(
        "党课：没有调查，没有发言权",
        [
            new(0, "今天读《反对本本主义》，再说说我们走访值班点该怎么问。"),
            new(6, "别只问“有没有困难”。跟着上一个夜班，就都知道了。"),
        ],
        [],
        []
    )
    {
        Agenda = [("授课", "书记领读《反对本本主义》。"), ("讨论", "走访值班点要跟班了解情况。")],
    };

    public static readonly DemoTalk Yesterday = new(
        "新同事来了，谁来带、怎么带",
        [
            new(0, "本月来了六位新同事，两位是预备党员。今天把帮带的人定下来。"),
            new(3, "我带过三批，头两周最要紧，天天见一面就不会掉队。", 14),
            new(8, "能不能让新同事自己挑师傅？合得来才问得出口。", 19),
            new(5, "我报名。我们组正好缺人，边干边教。", 9),
            new(0, "那就先自己挑，挑不到的由支部安排。"),
            new(12, "一个月后请新同事来说说，带得好不好他们最清楚。", 16),
        ],
        [],
        ["新同事在本周五前自己选定师傅，没有选到的由支部安排。", "一个月后开一次座谈会，由新同事评议帮带情况。"]
    )
    {
        Agenda =
        [
            ("到会情况", "到会人数符合规定。"),
            ("新同事帮带", "本月新来六人。多数同志赞成由新同事自选师傅，一个月后听取评议。"),
        ],
    };

    public static readonly DemoTalk Today = new(
        "年底前，先办哪件实事",
        [
            new(0, "上周走访了三个值班点，大家说得最多的是吃饭、坐车和取暖。今天先选一件，年底前办成。", 12),
            new(4, "晚班六点半下来，食堂只剩面条了。", 21),
            new(7, "末班车八点十分开，手上的活一拖就赶不上。", 17),
            new(11, "值班室的取暖器用了好几年，一插上就跳闸。", 8),
            new(0, "取暖器关系安全，不用等投票，这周就换。", 26),
            new(2, "加一趟末班车我问过行政了，每月多两千四，工会可以出一半。", 15),
            new(9, "那这件最快，下周就能跑起来。"),
            new(4, "食堂也不难，留两个窗口到八点就行。", 6),
            new(14, "我选班车。路远的同志，家里都有孩子等着。", 18),
        ],
        [new(2, "末班车能不能在地铁口停一站？", 11), new(3, "晚饭延长以后，食堂师傅怎么排班？", 6)],
        ["值班室的取暖器本周换新。"],
        ("年底前先办哪一件？", [("加一趟末班车", 52), ("晚饭供应到八点", 36), ("值班室添两张折叠床", 12)])
    )
    {
        Agenda =
        [
            ("走访情况", "三个值班点反映最多的是吃饭、坐车和取暖。"),
            ("先办哪一件", "加末班车每月多两千四，工会可出一半。"),
            ("分工，定日子", ""),
        ],
    };

    /// <summary>What the others go on to say while somebody looks.</summary>
    public static readonly Said[] Later =
    [
        new(6, "地铁口停一站的话，我们这边十来个人都能坐。"),
        new(3, "师傅排班我去问，明天中午前给大家回话。"),
        new(13, "折叠床我家有一张闲着，可以先拿来用。"),
        new(10, "八点以后还有人加班，能不能留几份盒饭？"),
        new(5, "盒饭可以提前在群里登记，免得浪费。"),
        new(0, "好主意。登记的事请值班组长来牵头。"),
        new(16, "末班车几点开合适？我觉得八点四十。"),
        new(8, "八点四十好，收完尾正好赶上。"),
    ];
}

/// <summary>A message or question of the demo.</summary>
/// <param name="Who">0: the chair; else who came in as the so manyth.</param>
/// <param name="Likes">How many agree.</param>
internal sealed record Said(int Who, string Text, int Likes = 0);
