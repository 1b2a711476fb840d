namespace Bench.Headlines;

/// <param name="Path">In the scenario's JSON, with a slash between the names.</param>
internal sealed record Figure(string Label, string Path);

/// <summary>One load of the README or of <c>docs/develop/performance.md</c>: the scenario that plays it, and what is read from its report.</summary>
internal sealed record Headline(string Name, string Arguments, params Figure[] Figures)
{
    /// <summary>A PostgreSQL of its own is started for it.</summary>
    public bool UsesPostgres { get; init; }

    /// <summary>It runs only when it is named, which keeps the whole within 45 minutes.</summary>
    public bool IsExtra { get; init; }

    public static IReadOnlyList<Headline> All { get; } =
    [
        new(
            "room",
            "fanout --tls --rate 10 --warmup 30 --vs bun --rounds 3",
            new("delivered, p50, ms", "hub/p50_ms"),
            new("delivered, p99, ms", "hub/p99_ms"),
            new("Bun's p50, ms", "others/Bun/p50_ms"),
            new("processor time over Bun's", "servers/Bun/hub_cpu_ratio/median"),
            new("lost", "hub/gaps")
        ),
        new(
            "discussion",
            "discussion --seeds 1 --no-kill",
            new("true support of the five that lead, %", "found_support"),
            new("true support of the best five, %", "best_support"),
            new("a judgment is stored, p95, ms", "judge_p95_ms"),
            new("messages during the round, p99, ms", "room_p99_ms"),
            new("messages before it, p99, ms", "room_p99_ms_without_round"),
            new("the result is on every phone, ms", "published_ms"),
            new("messages meanwhile, p99, ms", "room_p99_ms_while_publishing"),
            new("voice during the round, p95, ms", "voice_p95_ms"),
            new("voice before it, p95, ms", "voice_p95_ms_without_round"),
            new("lost", "lost")
        ),
        new(
            "voice",
            "voice --tls --janus 0",
            new("mouth to ear, p50, ms", "mouth_to_ear_p50_ms"),
            new("mouth to ear, p95, ms", "mouth_to_ear_p95_ms"),
            new("share of the core", "share_of_core"),
            new("MB a listener and hour", "megabytes_per_hour")
        ),
        new(
            "rush",
            "rush",
            new("seated and hearing, p95, ms", "seated_p95_ms"),
            new("processor time a person, ms", "hub_cpu_ms_per_member"),
            new("the same without a speaker", "quiet_cpu_ms_per_member"),
            new("the same for the floor", "floor_cpu_ms_per_member"),
            new("connections of a first visit", "connections_to_sound"),
            new("the chair's request, p95, ms", "already_seated/chair_request_p95_ms"),
            new("the same without a TLS ticket", "already_seated/chair_without_ticket_p95_ms"),
            new("refused", "refused")
        ),
        new(
            "beside",
            "beside",
            [
                new("alone, p99, ms", "alone/p99_ms"),
                .. Beside.Chores.Names.Select(static it => new Figure($"beside {it}, p99, ms", $"beside/{it}/p99_ms")),
            ]
        ),
        new(
            "lunch",
            "noon --no-beats",
            new("slowest page, p95, ms", "page_p95_ms"),
            new("processor time a member, ms", "cpu_ms_per_member"),
            new("lost", "lost")
        ),
        new(
            "crash",
            "reconnect",
            new("serves again, ms", "hub/serving_ms"),
            new("all 5,000 are back, ms", "hub/all_back_ms"),
            new("lost", "hub/missing")
        ),
        new("import", "province --seconds 5 --virtual 0", new Figure("a province, s", "import_s")),
        new(
            "handbook",
            "handbook",
            new("a room of 500 alone, p99, ms", "usual_p99_ms"),
            new("while 154 handbooks are packed", "room_p99_ms"),
            new("packing, s", "all_s")
        )
        {
            IsExtra = true,
        },
        new(
            "lunch-postgres",
            "noon --no-beats",
            new("slowest page, p95, ms", "page_p95_ms"),
            new("processor time a member, with the database, ms", "cpu_ms_per_member"),
            new("lost", "lost")
        )
        {
            UsesPostgres = true,
            IsExtra = true,
        },
    ];
}
