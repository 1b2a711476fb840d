using System.Text;
using System.Text.Json.Nodes;
using SkiaSharp;
using Web.Tests.Support;

namespace Web.Tests.Matrix.Malformed;

/// <summary>Writes an operation's values as an HTTP request or as a call of the live hub.</summary>
internal sealed class Sending(Setting setting, int guess, Spoil? spoil)
{
    private readonly Operation _operation = setting.Operation;
    private readonly JsonObject _values = setting.Values(guess, spoil);

    public async Task<Verdict> SendAsync()
    {
        if (_operation.IsLive)
        {
            return await InvokeAsync();
        }

        using var request = setting.Request(_operation.Method, Address(), Content());
        var reply = await setting.Caller.SendAsync(request);
        return new Verdict((int)reply.Status, (int)reply.Status < 400 ? null : reply.Rule);
    }

    // A socket for each call, because the hub closes one that is refused too often.
    private async Task<Verdict> InvokeAsync()
    {
        using var socket = await HubSocket.OpenAsync(setting.Hub.Origin, setting.Caller.Token, setting.Hub.Origin);
        if (Rehearsals.EntersFirst(_operation.Row))
        {
            await socket.InvokeAsync("Join", Rehearsals.Arguments("Join", setting.Scene));
        }

        var answer = await socket.InvokeAsync(
            _operation.Row,
            [.. _operation.Values.Fields.Select(name => Json(_values[name]))]
        );
        return Verdict.OfLive(HubSocket.OutcomeOf(answer));
    }

    private string Address()
    {
        var path = _operation
            .Path.Split('/')
            .Select(part => part is ['{', .. var name, '}'] ? Escaped(_values[$"/{name}"]) : part);
        var query = _values
            .Where(static it => it is { Key: ['?', ..], Value: not null })
            .Select(it => $"{it.Key[1..]}={Escaped(it.Value)}");
        return $"{string.Join('/', path)}?{string.Join('&', query)}";
    }

    private HttpContent? Content() =>
        _operation.ContentType switch
        {
            _ when _operation.Method != "POST" => null,
            _ when _operation.Path == "/api/media" => Pictures
                .Upload(setting.Scene.Gathering, Pictures.Png(8, 8))
                .Content,
            Operation.Form => Table(),
            Operation.Json or null when _operation.Path != "/api/box/picture" => HubCaller.Json(
                Json(
                    new JsonObject(
                        from it in _values
                        where !Operation.IsInAddress(it.Key)
                        select KeyValuePair.Create(it.Key, it.Value?.DeepClone())
                    )
                )
            ),
            _ => Picture(),
        };

    public static ByteArrayContent Picture()
    {
        using var bitmap = new SKBitmap(8, 8);
        using var png = bitmap.Encode(SKEncodedImageFormat.Png, 100);
        return new(png.ToArray()) { Headers = { ContentType = new("application/octet-stream") } };
    }

    public static ByteArrayContent Roster() =>
        new(Encoding.UTF8.GetBytes("组织路径,姓名,类别,入党日期\n集团党委/第二支部,新来者,正式党员,2016-07-01\n"));

    private MultipartFormDataContent Table() =>
        new() { { HubCaller.Json(Json(_values["choices"])), "choices" }, { Roster(), "file", "table.csv" } };

    private string Escaped(JsonNode? value) =>
        $"{value}" == Spoil.Mark ? spoil!.Text : Uri.EscapeDataString($"{value}");

    private string Json(JsonNode? value) =>
        (value?.ToJsonString() ?? "null").Replace($"\"{Spoil.Mark}\"", spoil?.Text, StringComparison.Ordinal);
}
