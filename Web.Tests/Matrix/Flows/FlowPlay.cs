using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>Plays the steps that <c>flows.txt</c> describes.</summary>
internal sealed class FlowPlay(FlowHub hub)
{
    private JsonNode? _answer;

    public Dictionary<string, string> Values { get; } = new(hub.People);

    /// <summary>Is sent with each request, as the page does once it has asked for it.</summary>
    public string? OutsideDecision { get; set; }

    public async Task PlayAsync(params IEnumerable<string> lines)
    {
        foreach (var line in lines)
        {
            var verdict = await TryAsync(line);
            Assert.True(verdict.Reach == Reach.Done, $"{line}: {verdict.Status} {verdict.Text}");
        }
    }

    public async Task<Verdict> TryAsync(string line)
    {
        var verdict = new Verdict(200, null);
        switch (Expand(line).Split(' ', 2))
        {
            case [var verb and ("insert" or "update" or "delete"), var rest]:
                await hub.Database.Execute(Script.SqlOf($"{verb} {rest}"));
                return verdict;
            case ["maybe", var step]:
                await TryAsync(step);
                return verdict;
            case [var name, ['=', ' ', .. var value]]:
                Values[name] = value.StartsWith("select", StringComparison.Ordinal)
                    ? await hub.Database.First<string>(Script.SqlOf($"select cast(({value}) as text)"))
                        ?? throw new FormatException($"Nothing is found: {line}")
                    : value;
                return verdict;
            case [var who, var call]:
                using (var anonymous = hub.Server.Anonymous())
                {
                    var caller = who == "anonymous" ? anonymous : await hub.CallerAsync(Values[who]);
                    verdict = await SendAsync(caller, call.Split(' ', 3));
                }

                _answer = verdict.Bytes is [(byte)'{' or (byte)'[', ..] ? JsonNode.Parse(verdict.Bytes) : null;
                return verdict;
            default:
                throw new FormatException($"No such step: {line}");
        }
    }

    public string Expand(string line) => Regex.Replace(line, @"\$\.?\w[\w.]*", it => ValueOf(it.Value[1..]));

    private async Task<Verdict> SendAsync(HubCaller caller, string[] call)
    {
        if (call is [not ("GET" or "POST" or "UPLOAD"), ..])
        {
            return await InvokeAsync(caller, call[0], JsonNode.Parse(string.Join(' ', call[1..]))!.AsArray());
        }

        using var request = new HttpRequestMessage(call[0] == "GET" ? HttpMethod.Get : HttpMethod.Post, call[1]);
        if (call[0] == "POST")
        {
            var body = JsonNode.Parse(call.ElementAtOrDefault(2) ?? "{}")!;
            body["requestId"] = Moves.Request();
            request.Content = HubCaller.Json(body.ToJsonString());
        }
        else if (call is ["UPLOAD", _, "picture"])
        {
            request.Content = Sending.Picture();
        }
        else if (call[0] == "UPLOAD")
        {
            var file = SampleRecordings.Read(call[2]);
            (request.Content, Values["bytes"]) = (new ByteArrayContent(file), $"{file.Length}");
        }

        if (OutsideDecision is not null)
        {
            request.Headers.Add("X-Hub-Outside", OutsideDecision);
        }

        var reply = await caller.SendAsync(request);
        return new Verdict((int)reply.Status, (int)reply.Status < 400 ? null : reply.Rule) { Bytes = reply.Bytes };
    }

    private async Task<Verdict> InvokeAsync(HubCaller caller, string method, JsonArray arguments)
    {
        using var socket = await HubSocket.OpenAsync(hub.Server.Origin, caller.Token, hub.Server.Origin);
        await socket.InvokeAsync(
            "Join",
            Rehearsals.Arguments("Join", new Scene($"{arguments[0]}", 1, 1, 1, "", "", ""))
        );
        var answer = await socket.InvokeAsync(method, [.. arguments.Select(static it => it?.ToJsonString() ?? "null")]);
        return Verdict.OfLive(HubSocket.OutcomeOf(answer)) with
        {
            Bytes = System.Text.Encoding.UTF8.GetBytes(answer.GetRawText()),
        };
    }

    private string ValueOf(string word)
    {
        var now = hub.Server.Clock.GetUtcNow();
        var today = HubCalendar.Usual.DateOf(now);
        return word switch
        {
            "new" => Moves.NewId(""),
            "receipt" => Scene.NewReceipt(),
            "ticket" => SessionToken.Create(),
            "chat" => RoomId.OfChat(Values["branch"]),
            "now" => $"{now.ToUnixTimeMilliseconds()}",
            "today" => today.ToString("O", CultureInfo.InvariantCulture),
            "year" => $"{today.Year}",
            ['d', 'a', 'y', .. var days] when int.TryParse(days, out var ahead) => today
                .AddDays(ahead)
                .ToString("O", CultureInfo.InvariantCulture),
            ['i', 'n', .. var hours] when int.TryParse(hours, out var ahead) =>
                $"{HubCalendar.Usual.At(today, TimeOnly.MinValue).AddHours(ahead).ToUnixTimeMilliseconds()}",
            ['a', 'g', 'o', .. var days] when int.TryParse(days, out var back) =>
                $"{now.AddDays(-back).ToUnixTimeMilliseconds()}",
            ['.', .. var path] => path.Split('.').Aggregate(_answer, Child)?.ToString()
                ?? throw new FormatException($"No {path} in {_answer}"),
            _ => Values[word],
        };

        static JsonNode? Child(JsonNode? parent, string name) =>
            parent is JsonArray items ? items[int.Parse(name, CultureInfo.InvariantCulture)] : parent?[name];
    }
}
