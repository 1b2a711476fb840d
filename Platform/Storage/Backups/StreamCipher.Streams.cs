using System.Security.Cryptography;

namespace Platform.Storage.Backups;

public sealed partial class StreamCipher
{
    private abstract class SegmentStream : Stream
    {
        public override bool CanSeek => false;

        public override long Length => throw new NotSupportedException();

        public override long Position
        {
            get => throw new NotSupportedException();
            set => throw new NotSupportedException();
        }

        public override void Flush()
        {
            // Only the last segment may be short, so nothing can be written early.
        }

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();
    }

    private sealed class EncryptingStream(AesGcm cipher, byte[] header, Stream target) : SegmentStream
    {
        private readonly byte[] _segment = new byte[SegmentBytes];
        private int _index;
        private int _filled;
        private bool _isClosed;

        public override bool CanRead => false;

        public override bool CanWrite => true;

        public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

        public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

        public override void Write(ReadOnlySpan<byte> buffer)
        {
            while (!buffer.IsEmpty)
            {
                // A full segment waits for the next byte, because the last one is marked.
                if (_filled == Capacity(_index))
                {
                    WriteSegment(isLast: false);
                }

                var count = Math.Min(buffer.Length, Capacity(_index) - _filled);
                buffer[..count].CopyTo(_segment.AsSpan(_filled));
                _filled += count;
                buffer = buffer[count..];
            }
        }

        // The base class would move the work to the thread pool, where it delays the rooms.
        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            cancellationToken.ThrowIfCancellationRequested();
            Write(buffer.Span);
            return ValueTask.CompletedTask;
        }

        protected override void Dispose(bool disposing)
        {
            if (disposing && !_isClosed)
            {
                _isClosed = true;
                using (cipher)
                {
                    WriteSegment(isLast: true);
                }
            }

            base.Dispose(disposing);
        }

        private void WriteSegment(bool isLast)
        {
            if (_index == 0)
            {
                target.Write(header);
            }

            var text = _segment.AsSpan(0, _filled);
            cipher.Encrypt(Nonce(header, _index++, isLast), text, text, _segment.AsSpan(_filled, TagBytes));
            _filled = 0;
            target.Write(_segment, 0, text.Length + TagBytes);
        }
    }

    private sealed class DecryptingStream(AesGcm cipher, byte[] header, string name, Stream source, bool leaveOpen)
        : SegmentStream
    {
        /// <summary>A segment and the first byte of the next, which shows that this one is not the last.</summary>
        private readonly byte[] _buffer = new byte[SegmentBytes + 1];
        private Memory<byte> _unread;
        private int _index;
        private bool _isLast;

        public override bool CanRead => true;

        public override bool CanWrite => false;

        public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

        public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

        public override int Read(Span<byte> buffer)
        {
            while (_unread.IsEmpty && !_isLast)
            {
                var space = NextSpace();
                Open(source.ReadAtLeast(space.Span, space.Length, throwOnEndOfStream: false));
            }

            return Take(buffer);
        }

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            while (_unread.IsEmpty && !_isLast)
            {
                var space = NextSpace();
                Open(await source.ReadAtLeastAsync(space, space.Length, throwOnEndOfStream: false, cancellationToken));
            }

            return Take(buffer.Span);
        }

        protected override void Dispose(bool disposing)
        {
            if (disposing)
            {
                cipher.Dispose();
                if (!leaveOpen)
                {
                    source.Dispose();
                }
            }

            base.Dispose(disposing);
        }

        private int Take(Span<byte> buffer)
        {
            var count = Math.Min(buffer.Length, _unread.Length);
            _unread.Span[..count].CopyTo(buffer);
            _unread = _unread[count..];
            return count;
        }

        /// <summary>Where the next segment is read to. Its first byte has come with the one before.</summary>
        private Memory<byte> NextSpace()
        {
            if (_index == 0)
            {
                return _buffer.AsMemory(0, Capacity(0) + TagBytes + 1);
            }

            _buffer[0] = _buffer[Capacity(_index - 1) + TagBytes];
            return _buffer.AsMemory(1);
        }

        private void Open(int read)
        {
            var (size, filled) = (Capacity(_index) + TagBytes, _index == 0 ? read : read + 1);
            if (filled < TagBytes || header[0] != HeaderBytes)
            {
                throw new InvalidDataException($"{name} is cut short or not encrypted");
            }

            var (text, isLast) = (_buffer.AsMemory(0, Math.Min(filled, size) - TagBytes), filled <= size);
            try
            {
                cipher.Decrypt(
                    Nonce(header, _index, isLast),
                    text.Span,
                    _buffer.AsSpan(text.Length, TagBytes),
                    text.Span
                );
            }
            catch (AuthenticationTagMismatchException fault)
            {
                throw new InvalidDataException($"{name} has been changed", fault);
            }

            (_unread, _isLast) = (text, isLast);
            _index++;
        }
    }
}
