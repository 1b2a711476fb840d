using System.Text.Json;
using Platform.Core;
using SkiaSharp;

namespace Bench.Releases;

/// <summary>
/// What a small committee does with a release to write its data set: a meeting of each kind, with talk, media, polls, votes, a round
/// of opinions and signed minutes, and some business beside them.
/// </summary>
internal sealed class Story(List<Player> people)
{
    /// <summary>Places on the roster. The absentee comes to nothing.</summary>
    public const int Head = 0,
        Secretary = 3,
        Deputy = 4,
        GroupLeader = 6,
        Finance = 7,
        Member = 8,
        Absentee = 9;

    private static readonly string[] Posts =
    [
        "党委书记",
        "党委副书记",
        "党委组织委员",
        "支部书记",
        "支部副书记",
        "支部组织委员",
        "组长",
        "党委财务",
        "",
        "",
    ];

    private readonly List<(Player Reader, string Path)> _toRead = [];

    public static string NumberOf(int place) => RegistrationNumber.Mint(110_108, 2016, 3, place + 1);

    public static string MeetingOf(string kind) => Id("g", kind);

    public static IEnumerable<string> Roster() =>
        Posts
            .Select(
                static (post, nth) =>
                    $"远山党委/青禾党支部{(nth is GroupLeader or Finance ? "/第一党小组" : "")},党员{"甲乙丙丁戊己庚辛壬癸"[nth]},正式党员,2016-03-05,{NumberOf(nth)},{post}"
            )
            .Prepend("组织路径,姓名,类别,入党日期,登记号码,党内职务");

    public static byte[] Picture()
    {
        using var bitmap = new SKBitmap(8, 6);
        bitmap.Erase(SKColors.DarkRed);
        using var png = bitmap.Encode(SKEncodedImageFormat.Png, 100);
        return png.ToArray();
    }

    public static string Id(string prefix, string word) => $"{prefix}-{word.PadRight(22, '0')}";

    /// <param name="depth">0 is the committee, 1 the branch and 2 the group.</param>
    public string Node(int depth) => $"{people[GroupLeader].Me["nodePath"]![depth]!["id"]}";

    private void ReadLater(Player reader, params string[] paths) =>
        _toRead.AddRange(paths.Select(path => (reader, path)));

    public async Task<Reading[]> PlayAsync()
    {
        foreach (var type in Enum.GetValues<GatheringType>())
        {
            var (chair, depth) = type switch
            {
                GatheringType.PartyCommittee
                or GatheringType.Secretaries
                or GatheringType.JointActivity
                or GatheringType.DemocraticLife => (Head, 0),
                GatheringType.GroupMeeting => (GroupLeader, 2),
                _ => (Secretary, 1),
            };
            var kind = JsonNamingPolicy.CamelCase.ConvertName($"{type}");
            await MeetAsync(MeetingOf(kind), kind, people[chair], depth);
        }

        await MeetAsync(MeetingOf("branchLife"), "democraticLife", people[Secretary], 1);
        await AskAndMoveAsync(people[Member]);
        await PayAsync(people[Member], people[Finance]);

        var readings = new List<Reading>();
        foreach (var (reader, path) in _toRead)
        {
            readings.Add(new Reading(reader.Number, path, await reader.GetAsync(path)));
        }

        return [.. readings];
    }

    private async Task MeetAsync(string id, string kind, Player chair, int depth)
    {
        var (node, inside) = (Node(depth), new List<Player>());
        var route = $"/api/gatherings/{id}";
        await chair.PostAsync(
            "/api/gatherings",
            new
            {
                id,
                node,
                subtree = node == Node(1),
                type = kind,
                topic = $"冬季安全 {kind}",
            }
        );
        if (kind == "lesson")
        {
            await people[Absentee].PostAsync($"{route}/excuse", new { reason = "出差" });
        }

        foreach (var person in people[..Absentee])
        {
            inside.AddRange(await person.JoinAsync(id) ? [person] : []);
        }

        var speaker = inside.Last(it => it != chair);
        await TalkAsync(id, chair, speaker);
        await PollAsync(id, chair, speaker);
        if (kind == "branchMeeting")
        {
            await VoteAsync(id, chair, inside);
            await DiscussAsync(id, chair, inside);
        }

        await chair.CallAsync("Decide", id, "decision", "每周检查一次消防通道。");
        await chair.CallAsync("Close", id);
        await chair.PostAsync($"{route}/minutes", new { version = 1, remarks = "讨论充分。" });
        if (kind == "themeDay")
        {
            await chair.PostAsync(
                $"{route}/minutes",
                new
                {
                    version = 2,
                    remarks = "讨论充分，下月复查。",
                    reason = "补记复查",
                }
            );
        }

        await Task.WhenAll(people.Select(static it => it.HangUpAsync()));
        ReadLater(
            chair,
            route,
            $"{route}/minutes",
            $"{route}/log",
            $"{route}/roster",
            $"{route}/polls",
            $"{route}/polls/named/ballots"
        );
        ReadLater(speaker, $"{route}/minutes");
    }

    private async Task TalkAsync(string id, Player chair, Player speaker)
    {
        var picture = await speaker.UploadAsync(id, "picture", Picture());
        var voice = await speaker.UploadAsync(id, "voice", SampleRecordings.Read("aac.m4a"));
        var video = await chair.UploadAsync(id, "video", SampleRecordings.Read("h264.mp4"));
        var seq = (
            await speaker.CallAsync(
                "Post",
                id,
                new
                {
                    clientId = "text",
                    text = "仓库的通道又堆了货。",
                    picture,
                }
            )
        ).GetProperty("seq").GetInt64();
        await speaker.CallAsync(
            "Post",
            id,
            new
            {
                clientId = "voice",
                text = "",
                clip = voice,
            }
        );
        await chair.CallAsync(
            "Post",
            id,
            new
            {
                clientId = "video",
                text = "今天就清。",
                replyTo = seq,
                clip = video,
            }
        );
        await chair.CallAsync("React", id, seq, "👍", true);
        ReadLater(
            speaker,
            $"/api/media/{picture["media"]}",
            $"/api/media/{voice["media"]}",
            $"/api/media/{video["media"]}"
        );
    }

    private static async Task PollAsync(string id, Player chair, Player voter)
    {
        foreach (var poll in (string[])["named", "anonymous"])
        {
            string[] options = ["周一", "周五"];
            await chair.CallAsync(
                "PreparePoll",
                id,
                new
                {
                    id = poll,
                    title = "哪天检查",
                    options,
                    most = 1,
                    anonymous = poll == "anonymous",
                    electorate = "everyone",
                }
            );
            await chair.CallAsync("OpenPoll", id, poll);
            await voter.CallAsync("Vote", id, poll, poll, (int[])[1]);
            await chair.CallAsync("ClosePoll", id, poll);
        }
    }

    private async Task VoteAsync(string id, Player chair, List<Player> voters)
    {
        var route = $"/api/gatherings/{id}/votes";
        await chair.PostAsync(
            route,
            new
            {
                id = "plan",
                topic = "resolution",
                method = "open",
                title = "年度计划",
            }
        );
        foreach (var (nth, voter) in voters.Index())
        {
            await voter.CallAsync("Cast", id, "plan", "ballot", (int[])[Math.Max(0, 2 - nth)], null);
        }

        await chair.PostAsync($"{route}/plan/close", new { });
        ReadLater(chair, route);
    }

    /// <summary>Everybody gives an opinion, the first by name, and judges the others.</summary>
    private async Task DiscussAsync(string id, Player chair, List<Player> inside)
    {
        await chair.CallAsync("OpenRound", id, "round", "先改进什么？", null);
        foreach (var (nth, person) in inside.Index())
        {
            await person.CallAsync("GiveOpinion", id, 1, Id("key", $"{nth}k"), $"先检查{nth + 1}号仓库。", nth == 0);
        }

        await chair.CallAsync("EndWriting", id, 1);
        foreach (var person in inside)
        {
            var answer = await person.CallAsync("DealOpinion", id, 1, false);
            while (answer.GetProperty("hand").TryGetProperty("next", out var next))
            {
                var stance = $"{next.GetProperty("text")}".AsSpan().ContainsAny("123") ? "agree" : "disagree";
                answer = await person.CallAsync("JudgeOpinion", id, 1, $"{next.GetProperty("id")}", stance, false);
            }
        }

        await chair.CallAsync("CloseRound", id, 1);
        await chair.CallAsync("PublishRound", id, 1);
        ReadLater(chair, $"/api/gatherings/{id}/rounds/1");
    }

    private async Task AskAndMoveAsync(Player member)
    {
        var (thread, transfer, club) = (Id("q", "question"), Id("t", "transfer"), Id("l", "club"));
        await member.PostAsync(
            "/api/consultations",
            new
            {
                id = thread,
                topic = "care",
                subject = "家里有事",
                clientId = "first",
                text = "想请一段长假。",
            }
        );
        await people[Secretary].PostAsync($"/api/consultations/{thread}/take", new { });
        await people[Secretary]
            .PostAsync($"/api/consultations/{thread}/messages", new { clientId = "answer", text = "明天来谈。" });
        await member.PostAsync(
            "/api/life-groups",
            new
            {
                id = club,
                requestId = "club",
                name = "读书会",
                topic = "读书",
                about = "每月一本",
                openJoining = true,
            }
        );
        await member.PostAsync(
            "/api/transfers",
            new
            {
                requestId = "move",
                id = transfer,
                place = "河西街道党工委",
                reason = "work",
            }
        );
        await member.PostAsync($"/api/transfers/{transfer}/withdraw", new { requestId = "stay" });
        ReadLater(
            member,
            $"/api/consultations/{thread}/log",
            $"/api/transfers/{transfer}",
            "/api/life-groups",
            "/api/attendance"
        );
        ReadLater(people[Deputy], $"/api/consultations/{thread}/log", $"/api/nodes/{Node(1)}/members");
    }

    private async Task PayAsync(Player member, Player finance)
    {
        var today = new HubCalendar().DateOf(TestDate.Now);
        var month = new DateOnly(today.Year, today.Month, 1);
        await finance.PostAsync($"/api/books/{Node(0)}", new { requestId = "books", firstMonth = month });
        await finance.PostAsync(
            $"/api/members/{member.Id}/dues/base",
            new
            {
                requestId = "base",
                income = "monthly",
                fen = 500_000,
                since = month,
            }
        );
        await finance.PostAsync(
            $"/api/members/{member.Id}/dues/cash",
            new
            {
                requestId = "cash",
                upTo = month,
                fen = 5_000,
            }
        );
        var receipt = $"{(await member.GetAsync("/api/me/dues"))["receipts"]![0]!["id"]}";
        ReadLater(member, $"/api/me/dues/receipts/{receipt}");
    }
}
