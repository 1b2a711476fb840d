using System.Text.Json;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Net.Http.Headers;

namespace Platform.Http;

/// <summary>
/// A table in a request. The body is the file itself, or a form with the parts <c>file</c> and <c>choices</c>. Corrected cells
/// hold names and phones, so they do not travel in the address.
/// </summary>
public static class TableUpload
{
    private const int MaxChoicesBytes = 1 << 20;
    private const int MaxChoices = 10_000;

    /// <summary>For a file that fits into memory, which it never leaves.</summary>
    /// <param name="unreadable">
    /// The rule by which a file is refused that is no table. Its words are those of the cause.
    /// </param>
    /// <param name="tooLarge">The same for one that is too large, where that is another rule.</param>
    public static async Task<Answer<T>> Take<T>(
        HttpContext context,
        long bytesMost,
        Refusal unreadable,
        Func<TableFile, TableChoices, Task<Answer<T>>> take,
        Refusal? tooLarge = null
    )
    {
        using var upload = new MemoryStream();
        var (refusal, choices) = await Receive(context, upload, bytesMost, tooLarge ?? unreadable);
        if (refusal is not null)
        {
            return refusal;
        }

        try
        {
            return await HeavyWork.Run(async () =>
            {
                using var file = TableFile.Open(upload);
                return await take(file, choices);
            });
        }
        catch (TableException fault)
        {
            return fault.Problem.Refusing(unreadable);
        }
    }

    /// <summary>Copies the file, and answers what was chosen in its preview.</summary>
    public static async Task<(Refusal? Refusal, TableChoices Choices)> Receive(
        HttpContext context,
        Stream file,
        long bytesMost,
        Refusal rule
    )
    {
        var (request, cancellation) = (context.Request, context.RequestAborted);
        var boundary =
            MediaTypeHeaderValue.TryParse(request.ContentType, out var type) && type.MediaType == "multipart/form-data"
                ? HeaderUtilities.RemoveQuotes(type.Boundary).Value
                : null;
        var (max, tooLarge) = (
            bytesMost + (boundary is null ? 0 : MaxChoicesBytes),
            TableException.TooLarge(bytesMost).Problem.Refusing(rule)
        );
        if (request.ContentLength > max)
        {
            return (tooLarge, TableChoices.None);
        }

        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } limit)
        {
            limit.MaxRequestBodySize = max;
        }

        try
        {
            var choices = TableChoices.None;
            if (boundary is null)
            {
                await request.Body.CopyToAsync(file, cancellation);
            }
            else
            {
                choices = await ReadForm(new MultipartReader(boundary, request.Body), file, cancellation);
            }

            await SentContent.IncludeAsync(file, cancellation);
            SentContent.Include(RequestContent.Get(choices ?? TableChoices.None));
            return (
                file.Length > bytesMost ? tooLarge
                : IsWhole(choices) ? null
                : CommonRefusals.Invalid,
                choices ?? TableChoices.None
            );
        }
        catch (BadHttpRequestException fault) when (fault.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            return (tooLarge, TableChoices.None);
        }
        catch (Exception fault)
            when (fault is JsonException or InvalidDataException || (fault is IOException && boundary is not null))
        {
            return (CommonRefusals.Invalid, TableChoices.None);
        }
    }

    private static async Task<TableChoices?> ReadForm(MultipartReader form, Stream file, CancellationToken cancellation)
    {
        var (choices, name) = ((TableChoices?)TableChoices.None, "");
        while (await form.ReadNextSectionAsync(cancellation) is { } part)
        {
            switch (HeaderUtilities.RemoveQuotes(part.GetContentDispositionHeader()?.Name ?? "").Value)
            {
                case "file":
                    await part.Body.CopyToAsync(file, cancellation);
                    name = PlainText.Clean(part.AsFileSection()?.FileName);
                    break;
                case "choices":
                    choices = await JsonSerializer.DeserializeAsync<TableChoices>(
                        part.Body,
                        ApiJson.Options,
                        cancellation
                    );
                    break;
            }
        }

        return choices is null || name.Length is 0 or > UploadLimits.FileNameLength
            ? choices
            : choices with
            {
                FileName = name,
            };
    }

    // JSON can put a null anywhere.
    private static bool IsWhole(TableChoices? choices) =>
        choices is { Columns: { } columns, Sheets: { } sheets, Cells: { } cells, Lines: { } lines, Values: { } values }
        && columns.Length <= Table.MaxColumns * 4
        && sheets.Length + cells.Length + lines.Length + values.Count <= MaxChoices
        && choices.SamePeople is { Length: <= MaxChoices }
        && choices is { Taken.Length: <= MaxChoices, Shares.Length: <= MaxChoices }
        && choices.Taken.All(static it => it?.Sheet is not null)
        && choices.Shares.All(static it => it is { Sheet: not null, Member: not null })
        && choices.SamePeople.All(static it => it is { Sheet: not null, Member: not null })
        && (choices.Category is not { } category || Enum.IsDefined(category))
        && columns.All(static it => it is not null)
        && sheets.All(static it => it?.Sheet is not null)
        && lines.All(static it => it?.Sheet is not null)
        && cells.All(static it => it is { Sheet: not null, Text.Length: <= Table.MaxCell })
        && values.Values.All(static it => it is { Length: <= Table.MaxCell });
}
