using Grains.Gatherings;
using Microsoft.Extensions.Logging.Abstractions;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Demo.Seed;

/// <summary>What the couriers and the people of the warehouse have said to each other over the last days.</summary>
internal static class DemoChat
{
    public const string Group = "站点仓库互助小组";
    private const int Secretary = 0;

    /// <summary>
    /// Minutes before now, who speaks (0: who leads the group, 1: the member who can sign in), the words, and how many
    /// agree.
    /// </summary>
    private static readonly (int Ago, int Who, string Text, int Likes, int? To)[] Lines =
    [
        (4480, 4, "三号库的叉车左边刹车发软，我挂了停用牌，大家先别开。", 6, null),
        (4471, 6, "收到。维修说明早八点到。", 0, 1),
        (4420, 2, "今天南门限行，送货从东门进，保安那边打过招呼了。", 4, null),
        (3990, 5, "谁有多的雨披？我那件后背开线了。", 0, null),
        (3984, 3, "我柜子里有一件，二十六号柜，没锁，你直接拿。", 3, 4),
        (3979, 5, "拿到了，谢谢。下班请你喝豆浆。", 2, null),
        (3120, 7, "叉车修好了，换了刹车片，试了两圈没问题。", 5, null),
        (3060, 1, "夜班的同志几点交接？我想把学习材料送过去。", 0, null),
        (3052, 8, "九点四十。放调度台就行，我们轮着看。", 1, 8),
        (2890, 4, "提醒一句，冷库门口结冰了，我撒了盐，走路还是慢点。", 7, null),
        (
            2710,
            9,
            "今天早高峰，老周在桥下帮一位摔倒的大姐叫了车，还把她的菜送到了家。他自己没说，是大姐打电话到站里来谢的。",
            11,
            null
        ),
        (2701, 2, "难怪他那单超时了。站长说不算他的。", 6, null),
        (2695, 3, "老周，有你的。", 4, null),
        (
            1660,
            Secretary,
            "周六上午九点，一起去清理站点门口的旧纸箱和废电池，大概一个半小时。手套和水都备好了，当天有班的不用来。",
            0,
            null
        ),
        (1641, 6, "电池要单独放，我带两个塑料桶。", 3, null),
        (1630, 8, "我下夜班正好过去，干到十点行吗？", 0, null),
        (1622, Secretary, "下夜班就回去睡觉，下次再来。", 8, 16),
        (1480, 7, "年底件多，仓库想把晚上的分拣提前半小时。骑手这边方便吗？", 0, null),
        (1472, 2, "提前好，我们少等二十分钟。就怕食堂还没开饭。", 4, 18),
        (1465, 5, "食堂我去问过，五点十分能先出一批盒饭，头天报个数就行。", 6, null),
        (1458, 7, "那从下周一开始试三天，不顺就改回来。", 5, null),
        (410, 1, "站点门口能不能装一个充电柜？现在都把电池拎到楼上充，不安全。", 7, null),
        (330, 3, "西区电梯今天下午检修，大件先放一楼，别硬扛。", 4, null),
        (318, 9, "我车上有绑带，要的说一声。", 2, null),
        (95, 4, "刚到一批暖贴，在调度台左边抽屉，一人先拿两片。", 5, null),
        (81, 6, "拿了，正好膝盖凉。", 1, null),
        (26, 8, "今晚风大，过桥的慢一点，晚几分钟没人怪你。", 6, null),
    ];

    private const int GoodDeed = 11;
    private const int Notice = 14;

    public static async Task TalkAsync(
        HubDatabase database,
        string node,
        IReadOnlyList<RosterMember> people,
        DateTimeOffset now
    )
    {
        var (chat, from, until) = (RoomId.OfChat(node), now.AddMinutes(-Lines[0].Ago), now.AddDays(3));
        await using var journal = new JournalWriter(database, NullLogger<JournalWriter>.Instance);
        await journal.AppendAsync(
            new RelationWrites
            {
                Writes = new Changes()
                    .Must(
                        $"insert into chat (id, node, epoch, head, fence, founded_at, alive_at) values ({chat}, {node}, 'demo', 0, 0, {from}, {from})"
                    )
                    .Must($"insert into chat_notice (chat, seq, until) values ({chat}, {Notice}, {until})")
                    .Writes,
            }
        );
        var (entries, reactions, counters) = (new List<Entry>(), new List<ReactionWrite>(), new List<ReactionCount>());
        foreach (var (index, (ago, who, text, likes, to)) in Lines.Index())
        {
            var (seq, author, at) = (index + 1, people[who % people.Count], now.AddMinutes(-ago));
            entries.Add(
                new Entry(
                    seq,
                    EntryKind.Message,
                    at,
                    author.Id,
                    author.Name,
                    $"demo-{seq}",
                    to,
                    Text: text,
                    Value: seq == Notice ? until.ToUnixTimeMilliseconds() : null,
                    Quote: to is { } target
                        ? new Quote(entries[target - 1].AuthorName!, entries[target - 1].Text!)
                        : null,
                    GoodDeed: seq == GoodDeed
                )
            );
            var (emoji, count) =
                seq == Notice ? (RoomLimits.Received, people.Count - 3) : ("👍", Math.Min(likes, people.Count - 1));
            reactions.AddRange(
                people
                    .Where(it => it.Id != author.Id)
                    .Take(count)
                    .Select(it => new ReactionWrite(seq, it.Id, emoji, On: true, at))
            );
            counters.AddRange(count > 0 ? [new ReactionCount(seq, emoji, count)] : []);
        }

        entries.Add(new Entry(entries.Count + 1, EntryKind.Reactions, entries[^1].At, Counters: [.. counters]));
        await journal.AppendAsync(
            new GatheringWrites(chat, 0, 0, entries[^1].At) { Entries = entries, Reactions = reactions }
        );
    }
}
