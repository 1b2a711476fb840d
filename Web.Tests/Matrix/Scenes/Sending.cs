using System.Text;
using System.Text.Json.Nodes;
using Platform.Http;
using SkiaSharp;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>Writes an operation's values as an HTTP request or as a call of the live hub.</summary>
/// <param name="raw">Is sent as it is, in place of the value <see cref="Mark"/>.</param>
internal sealed class Sending(Setting setting, Operation operation, JsonObject values, string? raw = null)
{
    public const string Mark = "SPOILED";

    public JsonObject Values => values;

    /// <summary>False: a refusal that asks for <c>was</c> or <c>seen</c> is the answer. See <see cref="Confirming"/>.</summary>
    public bool Confirms { get; init; } = true;

    /// <summary>Is told when the call itself goes out, after whatever leads up to it.</summary>
    public Action? Sends { get; set; }

    /// <summary>Only the setting's holder keeps the cookies that come back: the others serve many settings.</summary>
    public async Task<Verdict> SendAsync(HubCaller caller)
    {
        if (operation.IsLive)
        {
            return await InvokeAsync(caller);
        }

        using var request = setting.Request(operation.Method, Address(), Content(), forged: !setting.IsHolder(caller));
        var cookies = (caller.Token, caller.Device, caller.Guest, caller.Operator);
        Sends?.Invoke();
        var reply = await caller.SendAsync(request);
        if (Confirms && await caller.ConfirmAsync(Address(), values, reply))
        {
            Sends?.Invoke();
            reply = await caller.PostAsync(Address(), Body());
        }

        if (!setting.IsHolder(caller))
        {
            (caller.Token, caller.Device, caller.Guest, caller.Operator) = cookies;
        }

        return new Verdict((int)reply.Status, (int)reply.Status < 400 ? null : reply.Rule)
        {
            Bytes = reply.Bytes,
            Repeat = reply.Header(Repeats.Mark),
        };
    }

    // A socket for each call, because the hub closes one that is refused too often.
    private async Task<Verdict> InvokeAsync(HubCaller caller)
    {
        using var socket = await HubSocket.OpenAsync(setting.Hub.Origin, caller.Token, setting.Hub.Origin);
        if (socket.Status != 101)
        {
            return new Verdict(socket.Status, null);
        }

        if (Rehearsals.EntersFirst(operation.Row))
        {
            await socket.InvokeAsync("Join", Rehearsals.Arguments("Join", setting.Scene));
        }

        if (operation.Row == "Sound")
        {
            // A microphone belongs to the connection that opened it.
            await socket.InvokeAsync("OpenMicrophone", Rehearsals.Arguments("OpenMicrophone", setting.Scene));
        }

        Sends?.Invoke();
        var answer = await socket.InvokeAsync(
            operation.Row,
            [.. operation.Values.Fields.Select(name => Json(values[name]))]
        );
        return Verdict.OfLive(HubSocket.OutcomeOf(answer)) with
        {
            Bytes = Encoding.UTF8.GetBytes(answer.GetRawText()),
            Repeat = (string?)JsonNode.Parse(answer.GetRawText())!["repeat"],
        };
    }

    public string Address()
    {
        var path = operation
            .Path.Split('/')
            .Select(part => part is ['{', .. var name, '}'] ? Escaped(values[$"/{name}"]) : part);
        var query = values
            .Where(static it => it is { Key: ['?', ..], Value: not null })
            .Select(it => $"{it.Key[1..]}={Escaped(it.Value)}");
        return $"{string.Join('/', path)}?{string.Join('&', query)}";
    }

    private HttpContent? Content() =>
        operation.ContentType switch
        {
            _ when operation.Method != "POST" => null,
            _ when operation.Path == "/api/media" => Pictures
                .Upload(setting.Scene.Gathering, Pictures.Png(8, 8))
                .Content,
            not Operation.Json when setting.File is { } file => Bytes(file),
            Operation.Form => Table(),
            Operation.Json or null when operation.Path != "/api/box/picture" => HubCaller.Json(Body()),
            _ => Picture(),
        };

    private string Body() =>
        Json(
            new JsonObject(
                from it in values
                where !Operation.IsInAddress(it.Key)
                select KeyValuePair.Create(it.Key, it.Value?.DeepClone())
            )
        );

    public static ByteArrayContent Picture()
    {
        using var bitmap = new SKBitmap(8, 8);
        using var png = bitmap.Encode(SKEncodedImageFormat.Png, 100);
        return Bytes(png.ToArray());
    }

    private static ByteArrayContent Bytes(byte[] file) =>
        new(file) { Headers = { ContentType = new("application/octet-stream") } };

    public static ByteArrayContent Roster() =>
        new(Encoding.UTF8.GetBytes("组织路径,姓名,类别,入党日期\n集团党委/第二支部,新来者,正式党员,2016-07-01\n"));

    private MultipartFormDataContent Table() =>
        new() { { HubCaller.Json(Json(values["choices"])), "choices" }, { Roster(), "file", "table.csv" } };

    private string Escaped(JsonNode? value) => $"{value}" == Mark ? raw! : Uri.EscapeDataString($"{value}");

    private string Json(JsonNode? value) =>
        (value?.ToJsonString() ?? "null").Replace($"\"{Mark}\"", raw, StringComparison.Ordinal);
}
