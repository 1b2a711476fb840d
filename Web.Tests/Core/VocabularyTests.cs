using System.Reflection;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Platform.Storage;
using Silo.Hosting;
using Web.Hosting;

namespace Web.Tests.Core;

/// <summary>The code uses the usual words of .NET. Each rule names a word that it does not use, and what to write instead.</summary>
public sealed class VocabularyTests
{
    private const BindingFlags Declared =
        BindingFlags.Public
        | BindingFlags.NonPublic
        | BindingFlags.Instance
        | BindingFlags.Static
        | BindingFlags.DeclaredOnly;

    private static readonly (string Pattern, string Instead)[] Rules =
    [
        (
            @"^method (Ask|AskFor\w*|Ask(?!Question$|ed)[A-Z]\w*)$|^type \w+Ask$|^parameter asked$",
            "Validate, Authorize, Request"
        ),
        (@"^(constant|type) (\w*(?<!At)(Most|Least)|(Most|Least)(?!Liked|Wanted|Seen)[A-Z]\w*)$", "Max, Min"),
        (@"^parameter by$", "actor"),
        (@"^method (Tell(?!Apart)|Told)|^type (Tell(?!Apart)|Told)|^parameter told$", "Notify, Push"),
        (@"^type (Word|Ways?|\w+Way)$", "Notification, Channel"),
        (@"^type (\w*Looks?|Sight\w*|Ground)$", "AccessLog, Visibility, Purpose"),
        (@"Charter|Rulebook|^parameter charter$", "GatheringInfo, CommonRefusals"),
        (@"DueSource|^method Wake$", "IJob.Run"),
        (@"^type \w*Doors?$|^parameter door$", "Access"),
        (@"^type \w+Desk$|^type \w*Matters?($|[A-Z])", "Service, Worklist, WorkItem"),
        (@"^type \w*Gates?$", "Filter, Batcher, Quorum"),
        (@"^type \w+(Book|Shelf|Board)$", "State, Cache"),
        (@"^type (\w*Facts?|Company)$", "Writes, Batching"),
        (@"Turnstile|Anteroom|Farewells", "AdmissionQueue, WaitingPage, ReconnectDelay"),
        (@"^type \w+(Scene|Trial)$", "Fixture, Probe"),
        (@"^method (Of|Same|Knowing|Beat)$", "a verb and a noun"),
    ];

    private static readonly (Regex Pattern, string Instead)[] Compiled =
    [
        .. Rules.Select(static it => (new Regex(it.Pattern), it.Instead)),
    ];

    /// <summary>These use such a word in its everyday sense, or for a page of the product that has this name.</summary>
    private static readonly string[] Ordinary =
    [
        "method ActivityHub.Ask",
        .. "ClassDesk MoneyDesk SelectionDesk DutyBoard TaskBook OpenTaskBook RenameTaskBook AttestedFacts BulletinFacts MonthFacts PastMeetingFacts StintFacts UnitFacts YearFact YearFacts"
            .Split(' ')
            .Select(static it => $"type {it}"),
    ];

    [Fact]
    public void The_servers_names_use_the_usual_words()
    {
        var types = WebHosting
            .Assemblies.Concat([typeof(HubDatabase).Assembly, typeof(HubHost).Assembly])
            .SelectMany(static it => it.GetTypes());
        var found =
            from type in types
            where !IsGenerated(type) && !type.IsEnum
            from name in NamesIn(type)
            where
                !Ordinary.Contains(name.Symbol)
                && !Ordinary.Contains(name.Symbol.Replace(" ", $" {type.Name}.", StringComparison.Ordinal))
            from advice in AdviceFor(name.Symbol)
            select $"{name.Symbol} in {name.Owner}: write {advice}";

        Assert.True(!found.Any(), string.Join('\n', found.Distinct()));
    }

    [Fact]
    public void The_clients_limits_are_called_MAX_and_MIN() =>
        Assert.Empty(
            from pattern in (string[])["*.ts", "*.vue"]
            from file in SourceFile.Matching(pattern, "Web/ClientApp/src")
            from match in Regex.Matches(file.Text, @"\bconst [A-Z_]*(MOST(?!_LIKED)|LEAST)")
            select $"{file.Name}: {match.Value}"
        );

    [Theory]
    [InlineData("method AskOfficer", true)]
    [InlineData("constant WaitingMost", true)]
    [InlineData("type StageDoor", true)]
    [InlineData("parameter by", true)]
    [InlineData("method AskQuestion", false)]
    [InlineData("constant MaxWaiting", false)]
    [InlineData("type GatewayNode", false)]
    public void The_check_finds_the_old_words(string symbol, bool isFound) =>
        Assert.Equal(isFound, AdviceFor(symbol).Any());

    private static bool IsGenerated(Type type) =>
        type.Namespace?.StartsWith("OrleansCodeGen", StringComparison.Ordinal) == true
        || type.IsAssignableTo(typeof(JsonSerializerContext));

    private static IEnumerable<string> AdviceFor(string symbol) =>
        Compiled.Where(it => it.Pattern.IsMatch(symbol)).Select(static it => it.Instead);

    // Properties are left out, because their names are those of JSON fields and of columns.
    private static IEnumerable<(string Symbol, string Owner)> NamesIn(Type type)
    {
        var methods = type.GetMethods(Declared).Where(static it => !it.IsSpecialName).ToList();
        var parameters = methods
            .Concat<MethodBase>(type.GetConstructors(Declared))
            .SelectMany(static it => it.GetParameters());
        string[] symbols =
        [
            $"type {type.Name.Split('`')[0]}",
            .. methods.Select(static it => $"method {it.Name}"),
            .. type.GetFields(Declared).Where(static it => it.IsStatic).Select(static it => $"constant {it.Name}"),
            .. parameters.Select(static it => $"parameter {it.Name}"),
        ];
        return symbols.Where(static it => !it.Contains('<')).Select(it => (it, type.FullName!));
    }
}
