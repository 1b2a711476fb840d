using System.Globalization;
using System.Text.Json.Nodes;
using Platform.Core;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>
/// Guesses values by name and schema. Guess 0 has every field, guess 1 the required ones, and later ones vary.
/// </summary>
internal sealed class Plausible(DateTimeOffset now, int guess, JsonObject given)
{
    private readonly Random _random = new(guess);
    private readonly DateOnly _today = HubCalendar.Usual.DateOf(now);

    /// <summary>
    /// Many rehearsals ask on purpose for what a rule refuses, so later guesses replace some of their values.
    /// </summary>
    public JsonObject Fill(Schema schema, JsonObject rehearsed)
    {
        var values = new JsonObject();
        foreach (var name in schema.Fields)
        {
            if (given.TryGetPropertyValue(name, out var known))
            {
                values[name] = known?.DeepClone();
            }
            else if (
                rehearsed[name] is { } value
                && (Operation.IsInAddress(name) || name == "id" || Pick(true, true, false))
            )
            {
                values[name] = value.DeepClone();
            }
            else if (schema.Requires(name) || name is "requestId" or "?requestId" || Pick(guess != 1, false))
            {
                values[name] = Value(name.TrimStart('/', '?'), schema.Field(name)!);
            }
        }

        return values;
    }

    public JsonNode Value(string name, Schema schema) =>
        schema.Kind switch
        {
            "object" => Fill(schema, []),
            "array" => new JsonArray(Value(name, schema.Item)),
            "enum" => (JsonNode)Pick(schema.Choices),
            "boolean" => (JsonNode)Pick(false, true),
            "date" => (JsonNode)Day(name).ToString("O", CultureInfo.InvariantCulture),
            "int64" when Moment(name) is { } moment => (JsonNode)moment.ToUnixTimeMilliseconds(),
            "int32" or "int64" or "integer" or "double" or "number" => (JsonNode)Number(name),
            _ => (JsonNode)Text(name),
        };

    private DateOnly Day(string name) =>
        name switch
        {
            "until" or "lastDay" or "deadline" or "effectiveOn" => _today.AddDays(20),
            "month" or "upTo" or "firstMonth" or "since" => _today.AddDays(1 - _today.Day).AddMonths(Pick(0, 1)),
            _ => _today.AddDays(Pick(0, -1, 7)),
        };

    private DateTimeOffset? Moment(string name) =>
        name switch
        {
            "heldAt" => now.AddDays(-1),
            "at" or "from" or "since" or "startsAt" or "opensAt" or "planAt" or "effectiveAt" => InDays(5),
            "to" or "until" or "endsAt" or "closesAt" or "deadline" => InDays(5).AddHours(1),
            _ => null,
        };

    private DateTimeOffset InDays(int days) => HubCalendar.Usual.At(_today.AddDays(days), new TimeOnly(10, 0));

    private int Number(string name) =>
        name switch
        {
            "year" => _today.Year,
            "version" or "revision" or "offset" or "skip" or "after" or "extra" or "seen" => Pick(0, 1),
            "minutes" or "seconds" or "slotMinutes" or "examMinutes" or "passMark" => 60,
            "starts" or "opens" => 540,
            "ends" or "closes" or "fen" => 600,
            _ => Pick(1, 3, 30),
        };

    private string Text(string name) =>
        name switch
        {
            "requestId" or "clientId" or "id" => Moves.Request(),
            "node" or "nodes" or "unit" or "branch" or "parent" or "hosts" => Pick(Tenant.Branch, Tenant.Root),
            "target" or "host" or "into" => Pick(Tenant.Elsewhere, Tenant.Branch),
            "member" or "members" or "person" or "people" or "present" or "recorder" => Pick(
                Tenant.Member.Id,
                Tenant.Officer.Id
            ),
            "enterprise" => OrganisationFixture.Enterprise,
            "password" or "next" => Operators.Password,
            "code" or "receipt" => Scene.NewReceipt(),
            "link" or "ticket" => Moves.NewId(""),
            "phone" => "13800138000",
            "currency" => "USD",
            "year" or "period" => $"{_today.Year}",
            "month" => $"{_today:yyyy-MM}",
            "day" or "date" or "joined" => $"{_today:O}",
            _ => "支部工作",
        };

    private T Pick<T>(params T[] among) => among[guess < 2 ? 0 : _random.Next(among.Length)];
}
