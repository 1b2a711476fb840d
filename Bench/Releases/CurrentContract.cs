using System.CommandLine;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Schema;
using Platform.Core;
using Platform.Http;
using Silo.Commands;
using Silo.Settings;
using Web.Live;

namespace Bench.Releases;

/// <summary>The contract of this build, with only the public routes. Tests hold the API's document and the golden messages to the code.</summary>
internal static class CurrentContract
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerOptions.Default)
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
    };

    /// <param name="checkout">The folder that this build was made from.</param>
    public static Contract Read(string checkout) =>
        new([
            .. JsonTerms.OfApi(
                JsonNode.Parse(File.ReadAllText(Path.Combine(checkout, "Web", "ClientApp", "openapi.json")))!
            ),
            .. OfType(new Term("GET /health/ready", Term.Gives), typeof(ReadyView)),
            .. OfType(new Term("refusal", Term.Gives), typeof(RefusalView)),
            .. typeof(ActivityHub)
                .GetMethods(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly)
                .Where(static method => method.GetBaseDefinition() == method)
                .SelectMany(OfMethod),
            .. Directory.GetFiles(Path.Combine(checkout, "Web.Tests", "Live", "golden")).SelectMany(OfGolden),
            .. OfCommand("command hub", CommandLine.Root(new ServerSettings())),
            new Term("settings", ""),
            .. SettingKeys
                .Sections.SelectMany(static section => section.Settings)
                .Select(static setting => new Term("settings", $"{Term.Takes} {setting.Key}", $"{setting.Kind}")),
        ]);

    // SignalR binds arguments by their place, and wants all of them.
    private static IEnumerable<Term> OfMethod(MethodInfo method) =>
        method
            .GetParameters()
            .SelectMany(it =>
                OfType(
                    new Term($"method {method.Name}", $"{Term.Takes} {it.Position + 1}", Always: true),
                    it.ParameterType
                )
            )
            .Prepend(new Term($"method {method.Name}", ""));

    private static IEnumerable<Term> OfType(Term term, Type type)
    {
        var schema = Json.GetJsonSchemaAsNode(type);
        return JsonTerms.OfSchema(term, schema, schema).Prepend(new Term(term.Subject, ""));
    }

    private static List<Term> OfGolden(string file)
    {
        var terms = new List<Term>();
        var reader = new Utf8JsonReader(File.ReadAllBytes(file), new JsonReaderOptions { AllowMultipleValues = true });
        while (reader.Read())
        {
            terms.AddRange(OfMessage(file, JsonNode.Parse(ref reader)!));
        }

        return terms;
    }

    private static IEnumerable<Term> OfMessage(string file, JsonNode message)
    {
        var (subject, sample) = message["target"] is { } target
            ? ($"event {target}", message["arguments"]![0])
            : (string.Join(' ', Path.GetFileNameWithoutExtension(file).Split('-').Take(2)), message);
        return JsonTerms.OfSample(subject, Term.Gives, sample).Prepend(new Term(subject, ""));
    }

    private static IEnumerable<Term> OfCommand(string subject, Command command) =>
        [
            new Term(subject, ""),
            .. command.Arguments.Select(
                (it, nth) =>
                    new Term(
                        subject,
                        $"{Term.Takes} {nth + 1}",
                        NameOf(it.ValueType),
                        it.Arity.MinimumNumberOfValues > 0
                    )
            ),
            .. command.Options.SelectMany(
                static option => option.Aliases.Prepend(option.Name),
                (option, name) =>
                    new Term(
                        subject,
                        $"{Term.Takes} {name}",
                        NameOf(option.ValueType),
                        option.Required && name == option.Name
                    )
            ),
            .. command.Subcommands.SelectMany(below =>
                below.Aliases.Prepend(below.Name).SelectMany(name => OfCommand($"{subject} {name}", below))
            ),
        ];

    private static string NameOf(Type type) => (Nullable.GetUnderlyingType(type) ?? type).Name;
}
