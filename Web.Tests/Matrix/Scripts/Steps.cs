using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>
/// Plays the lines of a <see cref="Script"/> on a <see cref="Setting"/>.
/// <code>
/// {"/id":"b-root","?q":"王","days":3}  values of the row's request: in the path, the query and the body
/// officer POST /api/… {…}              somebody makes another row's call, which has to succeed
/// insert …, update …, delete …         SQL, which has to change a row
/// found = select …                     a value of the request, or one for later lines
/// holder spare                         who stands in the column "holder"
/// key code                             a value that only the holder gets right
/// file a,b\n1,2                        the body of an upload; "file answer" takes the last answer's
/// use Certificate                      one of the <see cref="Props"/>
/// </code>
/// A required value that is left out is the rehearsal's, or else <see cref="Plausible"/>. In any line, <c>$found</c> and
/// <c>$/id</c> are such values, <c>$.items.0.id</c> is from the last answer, <c>$new</c> makes an id's 22 characters, and
/// <c>$now</c> and <c>@2026-07-13T10:00</c> are milliseconds. <c>$origin</c> is the hub, the only host to name.
/// </summary>
internal sealed class Steps(Setting on, Callers callers)
{
    private const int OnlyRequired = 1;

    private Verdict? _answer;

    public Setting Setting => on;

    public async Task PlayAsync(IEnumerable<string> lines)
    {
        foreach (var line in lines)
        {
            await PlayAsync(Expand(line));
        }
    }

    public string Expand(string line) => Regex.Replace(line, @"\$[/?.]?\w[\w.]*|@\d[-\dT:]+", it => ValueOf(it.Value));

    /// <summary>The row's own request.</summary>
    public async Task<Verdict> SendAsync(string column)
    {
        var caller = await CallerAsync(column);
        return await SendAsync(caller, on.Operation, on.GivenTo(caller));
    }

    private async Task PlayAsync(string line)
    {
        switch (line.Split(' ', 2))
        {
            case [['{', ..], ..]:
                on.Give(JsonNode.Parse(line)!.AsObject());
                break;
            case ["insert" or "update" or "delete", _]:
                Assert.True(await on.Database.Execute(Script.SqlOf(line)) > 0, $"Nothing changes: {line}");
                on.Get<ActorReader>().ForgetAll();
                break;
            case [var name, ['=', .. var query]]:
                var found = await on.Database.First<string>(Script.SqlOf($"select cast(({query}) as text)"));
                Assert.True(found is not null, $"Nothing is found: {line}");
                on.Given[name] = found;
                break;
            case [Callers.KeyHolder, var column] when Callers.PersonOf(column) is { } person:
                await on.Holder.SignInAsync(person.Number, Person.Password);
                break;
            case ["key", var name]:
                on.GiveKey(name, $"{on.Given[name]}");
                break;
            case ["file", var text]:
                on.File = text == "answer" ? _answer!.Bytes : Encoding.UTF8.GetBytes(Regex.Unescape(text));
                break;
            case ["use", var name]:
                await new Props(on).UseAsync(name);
                break;
            case [var column, var call]:
                _answer = await Prepare(call).SendAsync(await CallerAsync(column));
                Assert.True(_answer.Reach == Reach.Done, $"{line}: {_answer.Text}");
                break;
            default:
                throw new FormatException($"No such step: {line}");
        }
    }

    /// <param name="text">A row, and perhaps its values.</param>
    public Sending Prepare(string text)
    {
        var call = text.Split(" {", 2);
        var operation = Operation.Of(call[0]);
        var given = call is [_, var values] ? JsonNode.Parse('{' + values)!.AsObject() : [];
        // A call about the same noun is about the same object.
        if (operation.Words.FirstOrDefault() == on.Operation.Words.FirstOrDefault())
        {
            foreach (var (name, value) in on.Given.Where(static it => it.Key[0] == '/'))
            {
                given.TryAdd(name, value?.DeepClone());
            }
        }

        return Prepare(operation, given);
    }

    private Task<Verdict> SendAsync(HubCaller caller, Operation operation, JsonObject given) =>
        Prepare(operation, given).SendAsync(caller);

    public Sending Prepare(Operation operation, JsonObject given)
    {
        var values = new Plausible(on.Now, OnlyRequired, given).Fill(
            operation.Values,
            Rehearsed.ValuesOf(operation, on.Scene)
        );
        var sending = new Sending(on, operation, values);
        Rehearsals.AssertSupplied(operation.Row, sending.Address());
        return sending;
    }

    public async Task<HubCaller> CallerAsync(string column) =>
        column == Callers.KeyHolder ? on.Holder : await callers.OfAsync(column);

    private string ValueOf(string word) =>
        word switch
        {
            "$now" => $"{on.Now.ToUnixTimeMilliseconds()}",
            "$origin" => on.Hub.Origin,
            "$new" => Moves.NewId(""),
            ['@', .. var moment] =>
                $"{DateTimeOffset.Parse($"{moment}+08:00", CultureInfo.InvariantCulture).ToUnixTimeMilliseconds()}",
            [_, '.', .. var path] => path.Split('.').Aggregate(JsonNode.Parse(_answer!.Bytes), Child)?.ToString(),
            _ => (on.Given[word[1..]] ?? Rehearsed.ValuesOf(on.Operation, on.Scene)[word[1..]])?.ToString(),
        } ?? throw new FormatException($"{word} has no value. The last answer: {_answer?.Text}");

    private static JsonNode? Child(JsonNode? parent, string name) =>
        parent is JsonArray items
            ? items.ElementAtOrDefault(int.Parse(name, CultureInfo.InvariantCulture))
            : parent?[name];
}
