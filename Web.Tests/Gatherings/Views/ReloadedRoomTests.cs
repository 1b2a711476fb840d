using System.Text.Json;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Web.Live;
using Web.Tests.Dues;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>Whatever happens in a room, somebody who reads it page by page sees what those who followed it saw.</summary>
public sealed class ReloadedRoomTests(UnpacedHub hub) : IClassFixture<UnpacedHub>
{
    private const int Steps = 260;
    private const int Page = 23;

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, false)]
    [InlineData(3, true)]
    public async Task A_reloaded_room_shows_what_the_live_one_showed(int seed, bool isChat)
    {
        var room = isChat ? RoomId.OfChat(Tenant.Branch) : await hub.OpenAsync();
        await using var officer = await RoomClient.EnterAsync(hub, Tenant.Officer, room);
        await using var member = await RoomClient.EnterAsync(hub, Tenant.Member, room);
        await using var spare = await RoomClient.EnterAsync(hub, Tenant.Spare, room);
        await TalkAtRandom(new Random(seed), room);
        // Counters go out in order, so all are told once this one is.
        var last = (await member.PostAsync("last", "最后一句")).GetProperty("seq").GetInt64();
        await member.Hub.Ask("React", room, last, "👍", true);
        await member.EntryAsync(it =>
            it.TryGetProperty("r", out var counters) && counters.EnumerateArray().Any(one => one[0].GetInt64() == last)
        );
        var live = Fold(member.Entries);

        var reloaded = new List<JsonElement>();
        if (!isChat)
        {
            await officer.Hub.Ask("Close", room);
            var outline = await hub.ReadAsync(Tenant.Member, $"/api/gatherings/{room}/outline");
            reloaded.AddRange(outline.GetProperty("questions").EnumerateArray());
            Assert.True(reloaded.Count > 10);
        }

        for (var after = 0; after < last; after += Page)
        {
            var page = await hub.ReadAsync(
                Tenant.Member,
                $"/api/{(isChat ? "chats" : "gatherings")}/{room}/log?after={after}&count={Page}"
            );
            reloaded.AddRange(
                page.GetProperty("entries").EnumerateArray().Where(static it => it.Text("k") == "message")
            );
        }

        Assert.True(live.Count > RoomLimits.SnapshotMessages);
        Assert.Equal(
            live.Select(static it => $"{it.Key} {it.Value}"),
            reloaded.OrderBy(static it => Number(it, "s")).Select(static it => $"{Number(it, "s")} {Said.Of(it)}")
        );
    }

    private async Task TalkAtRandom(Random random, string room)
    {
        var people = await Task.WhenAll(new[] { Tenant.Officer, Tenant.Member, Tenant.Spare }.Select(hub.ActorAsync));
        var grain = hub.Services.GetRequiredService<ILiveGrains>().Room(room);
        var (officer, said, requested) = (people[0], new List<long>(), new List<long>());
        for (var step = 0; step < Steps; step++)
        {
            var (who, id, text) = (people[random.Next(people.Length)], $"c-{step}", $"第 {step} 句话");
            var any = Pick(random.Next(3) == 0 ? requested : said);
            // Some of these are refused, which must leave no trace either.
            RoomCommand command = random.Next(100) switch
            {
                < 20 => new Post(who, id, text, null, null),
                < 40 => new Post(who, id, text, Pick(said), null),
                < 52 => new AskQuestion(who, id, text),
                < 78 => new React(who, any, RoomLimits.Emoji[random.Next(2)], On: random.Next(5) > 0),
                < 84 => new Edit(who, any, id, text),
                < 91 => new TakeBack(who, any),
                < 94 => new Hide(officer, any, "离题"),
                < 97 => new MergeQuestion(officer, Pick(requested), Pick(requested)),
                _ => new AnswerQuestion(officer, Pick(requested), text),
            };
            if (await grain.Submit("test", [command]) is [{ Refusal: null } done] && command is Post or AskQuestion)
            {
                (command is Post ? said : requested).Add(done.Seq);
            }
        }

        long Pick(List<long> seqs) => seqs.Count == 0 ? 0 : seqs[random.Next(seqs.Count)];
    }

    private static SortedDictionary<long, Said> Fold(IEnumerable<JsonElement> entries)
    {
        var room = new SortedDictionary<long, Said>();
        foreach (var entry in entries)
        {
            var (kind, text) = (entry.Text("k"), Words(entry, "text"));
            if (kind is "message" or "question")
            {
                room[Number(entry, "s")!.Value] = new Said { Text = text, To = Number(entry, "to") };
            }

            foreach (var counter in Items(entry, "r"))
            {
                room[counter[0].GetInt64()].Reactions[counter[1].GetString()!] = counter[2].GetInt64();
            }

            if (Number(entry, "to") is { } to)
            {
                room[to].Follow(kind, text, Number(entry, "v"));
                if (kind == "hidden" && entry.TryGetProperty("back", out _) && room[to].To is { } answered)
                {
                    room[answered].Replies--;
                }
            }
        }

        return room;
    }

    private static long? Number(JsonElement of, string name) =>
        of.TryGetProperty(name, out var it) ? it.GetInt64() : null;

    private static string? Words(JsonElement of, string name) =>
        of.TryGetProperty(name, out var it) ? it.GetString() : null;

    private static JsonElement[] Items(JsonElement of, string name) =>
        of.TryGetProperty(name, out var it) ? [.. it.EnumerateArray()] : [];

    /// <summary>A message or question as a reader sees it.</summary>
    private sealed class Said
    {
        public string? Text { get; set; }
        public long? To { get; init; }

        public long Replies { get; set; }
        public long? MergedInto { get; set; }
        public string? Answer { get; set; }
        public SortedDictionary<string, long> Reactions { get; } = new(StringComparer.Ordinal);

        public static Said Of(JsonElement stored)
        {
            var said = new Said
            {
                Text = Words(stored, "text"),
                Replies = Number(stored, "replies") ?? 0,
                MergedInto = Number(stored, "mergedInto"),
                Answer = Words(stored, "answer"),
            };
            said.Reactions["👍"] = Number(stored, "votes") ?? 0;
            foreach (var reaction in Items(stored, "reactions"))
            {
                said.Reactions[Words(reaction, "emoji")!] = Number(reaction, "count")!.Value;
            }

            return said;
        }

        public void Follow(string? kind, string? text, long? value)
        {
            switch (kind)
            {
                case "message":
                    Replies++;
                    break;
                case "hidden":
                    Text = null;
                    break;
                case "edited":
                    Text = text;
                    break;
                case "questionMerged":
                    MergedInto = value;
                    break;
                case "questionAnswered":
                    Answer = text;
                    break;
            }
        }

        public override string ToString() =>
            $"{Text}, {Replies} replies, into {MergedInto}, {Answer}, {string.Concat(Reactions.Where(static it => it.Value > 0))}";
    }
}
