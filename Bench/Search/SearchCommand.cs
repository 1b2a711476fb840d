using System.CommandLine;
using System.Diagnostics;
using Grains;
using Grains.Core;
using Grains.Gatherings;
using Grains.Organisation;
using Microsoft.Extensions.DependencyInjection;
using Storage;

namespace Bench.Search;

/// <summary>How long questions took: by members of one branch, and by the secretaries, who may read more.</summary>
internal sealed record SearchFigures(int Questions, double Hits, double P50Ms, double P95Ms, double LongestMs);

/// <summary><c>search</c>: takes in messages that nobody has indexed, and asks for common and for rare words.</summary>
internal static class SearchCommand
{
    private const int Branches = 100;
    private const int Members = 2_000;
    private const int Vocabulary = 8_000;
    private const int Part = 50_000;

    public static Command Create()
    {
        var messages = Shared.Number(
            "--messages",
            1_000_000,
            "messages: a third in one chat, a third in the other chats, a third in gatherings"
        );
        var questions = Shared.Number("--questions", 500, "questions of each kind, one after the other");
        var (database, json) = (
            Shared.Database("connection string of an empty PostgreSQL database; default SQLite"),
            Shared.Json()
        );
        var command = new Command("search", "measure the search") { messages, questions, database, json };
        command.SetAction(
            (parsed, cancellation) =>
                RunAsync(
                    parsed.GetValue(messages),
                    parsed.GetValue(questions),
                    parsed.GetValue(database),
                    parsed.GetValue(json),
                    cancellation
                )
        );
        return command;
    }

    private static async Task<int> RunAsync(
        int messages,
        int questions,
        string? server,
        string? json,
        CancellationToken cancellation
    )
    {
        var folder = Directory.CreateTempSubdirectory("hub-search-").FullName;
        try
        {
            var storage = new StorageOptions { Data = folder, Postgres = server };
            await Provision.FillAsync(storage, Members, Branches);
            await using var database = await HubDatabase.OpenAsync(storage, cancellation);
            await using var silo = await TestSilo.StartAsync(TestDate.Clock, services =>
                services.AddLogging().AddHubStorage(database).AddHubGrains()
            );
            var (random, words) = (new Random(7), new string[Vocabulary]);
            for (var i = 0; i < Vocabulary; i++)
            {
                words[i] = $"{(char)random.Next('一', '一' + 3_000)}{(char)random.Next('一', '一' + 3_000)}";
            }

            await FillAsync(database, messages, () => Word(random, words), cancellation);
            var index = silo.Services.GetRequiredService<SearchIndex>();
            var clock = Stopwatch.StartNew();
            while (await index.Follow(cancellation)) { }

            var rate = Math.Round(messages / clock.Elapsed.TotalSeconds);
            if (server is not null)
            {
                // As the server does by itself after a while.
                await database.Execute($"analyze search_text", cancellation);
            }

            var members = await AskAsync(
                silo.Services,
                questions,
                () => random.Next(Branches, Members),
                () => Word(random, words),
                cancellation
            );
            var secretaries = await AskAsync(
                silo.Services,
                questions,
                () => random.Next(Branches),
                () => Word(random, words),
                cancellation
            );
            Report.Show(
                $"search in {messages} messages on {database.Product}; {rate} a second were taken in",
                [("members", members), ("secretaries", secretaries)],
                "load: in the process of the search, one question after the other"
            );
            await Report.WriteAsync(
                new
                {
                    database = database.Product,
                    messages,
                    taken_in_per_s = rate,
                    members,
                    secretaries,
                },
                json,
                cancellation
            );
            return 0;
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Some words are in every other message, most in few.</summary>
    private static string Word(Random random, string[] words) =>
        words[(int)Math.Pow(Vocabulary, random.NextDouble()) - 1];

    private static async Task FillAsync(
        HubDatabase database,
        int messages,
        Func<string> word,
        CancellationToken cancellation
    )
    {
        // From now on: members find nothing from before they came.
        var (store, start, heads) = (new GatheringStore(database), TestDate.Now, new Dictionary<string, long>());
        for (var i = 0; i < Branches; i++)
        {
            var node = Provision.NodeOf(i, Branches);
            var charter = new GatheringCharter(
                $"g-search{i}",
                node,
                $"/{node}/",
                "压测支部",
                true,
                GatheringType.Flash,
                "学习讨论",
                false,
                "m-bench0",
                "成员0",
                start,
                start
            );
            await store.Create(
                charter,
                new GatheringTerms(GatheringState.Closed, start, start, start, 0),
                "e-1",
                cancellation
            );
            await store.Freeze(charter, cancellation);
            await database.Execute(
                $"insert into chat (id, node, epoch, head, fence, founded_at, alive_at) values ({RoomId.OfChat(node)}, {node}, 'e-1', 0, 0, {start}, {start})",
                cancellation
            );
        }

        var table = new BulkTable("message", "gathering, seq, kind, at, author, client_id, target, body");
        for (var at = 0; at < messages; at += Part)
        {
            var rows = Enumerable
                .Range(at, Math.Min(Part, messages - at))
                .Select(n =>
                {
                    var branch = n / 3 % Branches;
                    var room = (n % 3) switch
                    {
                        0 => RoomId.OfChat(Provision.Node),
                        1 => RoomId.OfChat(Provision.NodeOf(branch, Branches)),
                        _ => $"g-search{branch}",
                    };
                    var entry = new Entry(
                        heads[room] = heads.GetValueOrDefault(room) + 1,
                        EntryKind.Message,
                        start.AddSeconds(30L * n),
                        "m-bench0",
                        "成员0",
                        $"c-{n}",
                        Text: string.Concat(Enumerable.Range(0, 4 + (n % 13)).Select(_ => word()))
                    );
                    return new object?[]
                    {
                        room,
                        entry.Seq,
                        "Message",
                        entry.At.ToUnixTimeMilliseconds(),
                        entry.Author,
                        entry.ClientId,
                        null,
                        EntryBody.Write(entry),
                    };
                });
            await database.WriteAsync(
                async (connection, transaction) =>
                {
                    await database.Bulk.WriteAsync(connection, transaction, table, rows, cancellation);
                    return 0;
                },
                cancellation
            );
        }

        foreach (var (room, head) in heads)
        {
            await database.Execute($"update chat set head = {head} where id = {room}", cancellation);
            await database.Execute($"update gathering set head = {head} where id = {room}", cancellation);
        }
    }

    /// <summary>One word, or two of which both have to be there.</summary>
    private static async Task<SearchFigures> AskAsync(
        IServiceProvider services,
        int questions,
        Func<int> who,
        Func<string> word,
        CancellationToken cancellation
    )
    {
        var (search, organisation, took, hits) = (
            services.GetRequiredService<SearchQueries>(),
            services.GetRequiredService<IOrganisationStore>(),
            new List<double>(),
            0
        );
        for (var i = 0; i < questions; i++)
        {
            var by = (await organisation.Actor($"m-bench{who()}", cancellation))!;
            var started = Stopwatch.GetTimestamp();
            var page = await search.Find(
                by,
                SearchWords.Of(i % 3 == 0 ? $"{word()} {word()}" : word())!,
                cancellation: cancellation
            );
            took.Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
            hits += page.Items.Length;
        }

        took.Sort();
        return new SearchFigures(
            questions,
            Math.Round((double)hits / questions, 1),
            Math.Round(took[questions / 2], 1),
            Math.Round(took[(int)(questions * 0.95)], 1),
            Math.Round(took[^1], 1)
        );
    }
}
